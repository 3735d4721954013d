package io.peerlink.cli.bench.online;

import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;

/** Presents the results of a run as tables. */
record OnlineReport(OnlinePlan plan, OnlineResult result) {
    void print(Printer printer) {
        printer.note(String.format(
                Locale.ROOT,
                "%d users over %s, %d messages/s, fault %s, routers of %s",
                plan.users(),
                plan.via().name().toLowerCase(Locale.ROOT),
                plan.rate(),
                plan.fault().name().toLowerCase(Locale.ROOT),
                result.routerVersion()));
        for (Table table : List.of(phases(), usage(), users(), delays())) {
            printer.note("");
            printer.print(table);
        }
        printer.note("");
        SessionLedger.Displacement displacement = result.displacement();
        printer.note(String.format(
                Locale.ROOT,
                "disconnections %d, displaced users %d, longest offline %d ms, peak attaches %d/s, offline at the end %d",
                result.disconnections(),
                displacement.users(),
                displacement.longestOfflineMs(),
                displacement.peakAttaches(),
                result.offline()));
        result.storm().ifPresent(storm -> printStorm(printer, storm));
        MessageLedger.Counts counts = result.counts();
        printer.note(String.format(
                Locale.ROOT,
                "sent %d, acknowledged %d, delivered %d, lost %d, doubled %d, out of order %d, errors %d",
                counts.sent(),
                counts.acknowledged(),
                counts.delivered(),
                counts.lost(),
                counts.doubled(),
                counts.outOfOrder(),
                counts.errors()));
        printer.note("elections without a fault " + result.termsBeforeFault() + ", longest generator lag "
                + result.generatorLagMs() + " ms");
        result.problems().forEach(problem -> printer.note("FAILED: " + problem));
    }

    private void printStorm(Printer printer, StormLedger.Figures storm) {
        printer.note(String.format(
                Locale.ROOT,
                "storm of %d users: attempts per user %.2f, median offline %d ms, longest offline %d ms",
                storm.users(),
                storm.attemptsPerUser(),
                storm.medianOfflineMs(),
                storm.longestOfflineMs()));
        if (storm.users() < plan.users()) {
            Histogram micros = result.delays().surviving();
            printer.note(String.format(
                    Locale.ROOT,
                    "other users %d: disconnected %d, longest delay between those that stayed attached %s",
                    plan.users() - storm.users(),
                    storm.othersDisconnected(),
                    micros.getTotalCount() == 0 ? "not known" : millis(micros, 100) + " ms"));
        }
    }

    private Table phases() {
        List<List<Object>> rows = new ArrayList<>();
        for (PhaseMeter.Span span : result.phases()) {
            rows.add(List.of(
                    span.phase().label(),
                    decimal(span.seconds()),
                    span.disconnections(),
                    cores(span.routersCpuMs(), span),
                    cores(span.generatorCpuMs(), span)));
        }
        return new Table(List.of("phase", "seconds", "disconnections", "router_cores", "generator_cores"), rows);
    }

    private Table usage() {
        List<List<Object>> rows = new ArrayList<>();
        for (PhaseMeter.Span span : result.phases()) {
            for (OnlineResult.Router router : result.routers()) {
                UsageMeter.Usage usage = router.usageIn(span);
                rows.add(List.of(
                        span.phase().label(),
                        router.id(),
                        usage.cpuMs(),
                        cell(usage.residentMb()),
                        cell(router.longestPauseMsIn(span))));
            }
        }
        return new Table(List.of("phase", "router", "cpu_ms", "resident_mb", "longest_gc_ms"), rows);
    }

    private Table users() {
        List<List<Object>> rows = new ArrayList<>();
        for (OnlineResult.Router router : result.routers()) {
            String voter = router.id().equals(result.leader()) ? "leader" : "follower";
            String role = router.listener() ? "listener" : voter;
            SessionLedger.Share users = router.users();
            rows.add(List.of(router.id(), role, users.before(), users.displaced(), users.after()));
        }
        return new Table(List.of("router", "role_before", "users_before", "displaced", "users_after"), rows);
    }

    private Table delays() {
        MessageLedger.Delays delays = result.delays();
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row("no fault", delays.noFault()));
        if (plan.fault() != Fault.NONE) {
            rows.add(row("fault, all", delays.fault()));
            rows.add(row("fault, surviving", delays.surviving()));
            rows.add(row("fault, displaced", delays.displaced()));
        }
        return new Table(List.of("delay", "messages", "p50_ms", "p99_ms", "max_ms"), rows);
    }

    private static List<Object> row(String label, Histogram micros) {
        return List.of(label, micros.getTotalCount(), millis(micros, 50), millis(micros, 99), millis(micros, 100));
    }

    private static Object millis(Histogram micros, double percentile) {
        return micros.getTotalCount() == 0 ? Table.NOT_KNOWN : decimal(micros.getValueAtPercentile(percentile) / 1e3);
    }

    /** The operating system counts CPU time too coarsely for a shorter phase. */
    private static Object cores(long cpuMs, PhaseMeter.Span span) {
        return span.seconds() < 0.5 ? Table.NOT_KNOWN : decimal(cpuMs / 1e3 / span.seconds());
    }

    private static Object cell(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : Table.NOT_KNOWN;
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
