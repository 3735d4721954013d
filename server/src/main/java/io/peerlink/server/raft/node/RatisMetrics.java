package io.peerlink.server.raft.node;

import io.peerlink.server.identity.RaftIds;
import io.peerlink.server.raft.RatisMetric;
import io.peerlink.server.raft.RatisMetric.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.thirdparty.com.codahale.metrics.Counter;
import org.apache.ratis.thirdparty.com.codahale.metrics.Gauge;
import org.apache.ratis.thirdparty.com.codahale.metrics.Metric;
import org.apache.ratis.thirdparty.com.codahale.metrics.MetricRegistry;
import org.apache.ratis.thirdparty.com.codahale.metrics.Snapshot;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads Ratis' own metrics on demand. Nothing is cached, so a metric that Ratis drops disappears here too. Ratis keeps
 * one registry for the whole process, which may hold several routers. Thread-safe.
 */
public final class RatisMetrics {
    private static final Logger LOGGER = LoggerFactory.getLogger(RatisMetrics.class);
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String member;
    private final Supplier<List<String>> routerIds;

    /**
     * @param member this router's {@link RaftNode#memberName}
     * @param routerIds supplies the Raft ids to extract from Ratis' metric names, so that they can be exported as labels
     */
    public RatisMetrics(String member, Supplier<List<String>> routerIds) {
        this.member = member;
        this.routerIds = routerIds;
    }

    /** Stops Ratis from registering every metric with JMX, which it does if no reporter is set. Call it once, before using Ratis. */
    static void disableJmx() {
        MetricRegistries.global().addReporterRegistration(registry -> {}, registry -> {});
    }

    /** Returns the current values of all metrics. */
    public List<RatisMetric> read() {
        List<String> ids = routerIds.get();
        List<RatisMetric> measures = new ArrayList<>();
        for (RatisMetricRegistry registry : MetricRegistries.global().getMetricRegistries()) {
            if (registry instanceof RatisMetricRegistryImpl ours && !isOfAnotherMember(ours.getMetricRegistryInfo())) {
                read(ours.getMetricRegistryInfo(), ours.getDropWizardMetricRegistry(), ids, measures);
            }
        }
        return measures;
    }

    /** Ratis names a member's registries {@code ID@GROUP}. The names of its transport's registries have no group. */
    private boolean isOfAnotherMember(MetricRegistryInfo info) {
        return info.getPrefix().contains("@") && !info.getPrefix().startsWith(member);
    }

    private static void read(
            MetricRegistryInfo info, MetricRegistry registry, List<String> ids, List<RatisMetric> measures) {
        String prefix =
                MetricRegistry.name(info.getApplicationName(), info.getMetricsComponentName(), info.getPrefix()) + ".";
        for (Map.Entry<String, Metric> entry : registry.getMetrics().entrySet()) {
            String full = entry.getKey();
            String name = full.startsWith(prefix) ? full.substring(prefix.length()) : full;
            reading(entry.getValue())
                    .ifPresent(reading -> measures.add(measure(info.getMetricsComponentName(), name, ids, reading)));
        }
    }

    private static Optional<Reading> reading(Metric metric) {
        if (metric instanceof Timer timer) {
            Snapshot latest = timer.getSnapshot();
            return Optional.of(new RatisMetric.Timing(
                    timer.getCount(),
                    latest.getMedian() / NANOS,
                    latest.get99thPercentile() / NANOS,
                    latest.getMax() / NANOS));
        }
        if (metric instanceof Counter counter) {
            return Optional.of(new RatisMetric.Count(counter.getCount()));
        }
        return metric instanceof Gauge<?> gauge ? level(gauge) : Optional.empty();
    }

    private static Optional<Reading> level(Gauge<?> gauge) {
        try {
            // Some gauges return text, such as the leader's id.
            return gauge.getValue() instanceof Number number
                    ? Optional.of(new RatisMetric.Level(number.doubleValue()))
                    : Optional.empty();
        } catch (RuntimeException e) {
            // The gauge may read a Ratis component that is shutting down. Its failure must not fail the whole scrape.
            LOGGER.debug("failed to read a Ratis gauge", e);
            return Optional.empty();
        }
    }

    /** Builds a metric, and moves any router id from its name into a separate field. */
    private static RatisMetric measure(String component, String name, List<String> ids, Reading reading) {
        for (String id : ids) {
            Matcher found =
                    Pattern.compile("(^|_)" + Pattern.quote(id) + "(_|$)").matcher(name);
            if (found.find()) {
                String rest = name.substring(0, found.start())
                        + (found.start() == 0 || found.end() == name.length() ? "" : "_")
                        + name.substring(found.end());
                return new RatisMetric(component, rest, Optional.of(RaftIds.routerId(id)), reading);
            }
        }
        return new RatisMetric(component, name, Optional.empty(), reading);
    }
}
