package io.peerlink.cli.command.cluster;

import io.peerlink.cli.command.cluster.ClusterScanner.ScanResult;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import io.peerlink.client.admin.RouterInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Turns successive scans into tables. It keeps the previous scan to compute rates. Not thread-safe. */
final class TopTable {
    private static final List<String> COLUMNS = List.of(
            "router",
            "address",
            "role",
            "term",
            "applied",
            "lag",
            "sessions",
            "requests_s",
            "deliveries_s",
            "backlog",
            "commit_p99_ms",
            "memory_mb",
            "disk_free_mb");
    private static final long MB = 1_000_000;

    private final OutputFormat format;
    private Map<String, RouterInfo> before = Map.of();

    TopTable(OutputFormat format) {
        this.format = format;
    }

    Table next(List<ScanResult> results) {
        Optional<RouterInfo> leader = ClusterScanner.leader(results);
        List<List<Object>> rows = new ArrayList<>();
        Map<String, RouterInfo> seen = new HashMap<>();
        for (ScanResult result : results) {
            if (result.info().isPresent()) {
                RouterInfo router = result.info().get();
                rows.add(row(result.address(), router, leader));
                seen.put(router.routerId(), router);
            } else {
                rows.add(down(result));
            }
        }
        before = seen;
        return Totals.append(new Table(COLUMNS, rows), format);
    }

    private static List<Object> down(ScanResult result) {
        List<Object> row = new ArrayList<>();
        row.add(result.routerId().isEmpty() ? Table.NOT_KNOWN : result.routerId());
        row.add(result.address());
        row.add(result.failureLabel());
        while (row.size() < COLUMNS.size()) {
            row.add(Table.NOT_KNOWN);
        }
        return row;
    }

    private List<Object> row(String address, RouterInfo router, Optional<RouterInfo> leader) {
        RouterInfo.@Nullable Load load = router.load().orElse(null);
        return List.of(
                router.routerId(),
                address,
                ClusterStatusCommand.role(router, format),
                router.term(),
                router.log().applied(),
                leader.<Object>map(leading -> Math.max(
                                0, leading.log().committed() - router.log().applied()))
                        .orElse(Table.NOT_KNOWN),
                router.sessions(),
                rate(router, RouterInfo.Load::requests),
                rate(router, RouterInfo.Load::deliveries),
                load == null ? Table.NOT_KNOWN : load.backlog(),
                load == null || load.commitP99().isZero()
                        ? Table.NOT_KNOWN
                        : load.commitP99().toMillis(),
                load == null || load.residentBytes() == 0 ? Table.NOT_KNOWN : load.residentBytes() / MB,
                router.disk().free() / MB);
    }

    /** Returns a rate per second. It uses the router's uptime, so clock skew and slow responses do not distort it. */
    private Object rate(RouterInfo now, Count count) {
        RouterInfo last = before.get(now.routerId());
        OptionalLong more = last == null ? OptionalLong.empty() : perSecond(last, now, count);
        return more.isPresent() ? more.getAsLong() : Table.NOT_KNOWN;
    }

    private static OptionalLong perSecond(RouterInfo last, RouterInfo now, Count count) {
        long ms = now.uptime().minus(last.uptime()).toMillis();
        // The router has restarted, or its version does not report load.
        if (ms <= 0 || last.load().isEmpty() || now.load().isEmpty()) {
            return OptionalLong.empty();
        }
        long more = count.of(now.load().get()) - count.of(last.load().get());
        return more < 0 ? OptionalLong.empty() : OptionalLong.of(more * 1_000 / ms);
    }

    /** Reads a counter that starts at zero when the router starts. */
    @FunctionalInterface
    private interface Count {
        long of(RouterInfo.Load load);
    }
}
