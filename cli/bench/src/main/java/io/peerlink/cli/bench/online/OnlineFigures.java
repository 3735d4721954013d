package io.peerlink.cli.bench.online;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.peerlink.cli.bench.load.Figures;
import io.peerlink.cli.bench.support.BenchEnvironment;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** Presents the results of a run as JSON. A figure without samples is absent. */
record OnlineFigures(OnlinePlan plan, OnlineResult result) {
    JsonObject toJson(BenchEnvironment environment) {
        JsonObject figures = new JsonObject();
        figures.addProperty("workload", "online");
        figures.addProperty("users", plan.users());
        figures.addProperty("via", plan.via().name().toLowerCase(Locale.ROOT));
        figures.addProperty("followers_only", plan.followersOnly());
        figures.addProperty("listeners", plan.listeners());
        figures.addProperty("sessions_per_connection", plan.sessionsPerConnection());
        figures.addProperty("group_size", plan.groupSize());
        figures.addProperty("query_rate", plan.queries());
        figures.addProperty("announce", plan.announce());
        figures.addProperty("target_rate", plan.rate());
        figures.addProperty("fault", plan.fault().name().toLowerCase(Locale.ROOT));
        figures.addProperty("router_version", result.routerVersion());
        figures.addProperty("leader", result.leader());
        figures.addProperty("elections_without_fault", result.termsBeforeFault());
        figures.addProperty("generator_lag_ms", result.generatorLagMs());
        addSessions(figures);
        result.storm().ifPresent(storm -> figures.add("storm", storm(storm)));
        addMessages(figures);
        JsonObject routers = new JsonObject();
        result.routers().forEach(router -> routers.add(router.id(), share(router.users())));
        figures.add("routers", routers);
        JsonObject phases = new JsonObject();
        result.phases().forEach(span -> phases.add(span.phase().label(), phase(span)));
        figures.add("phases", phases);
        JsonArray problems = new JsonArray();
        result.problems().forEach(problems::add);
        figures.add("problems", problems);
        figures.addProperty("good", result.good());
        Figures.addEnvironment(figures, environment);
        return figures;
    }

    private void addSessions(JsonObject figures) {
        SessionLedger.Displacement displacement = result.displacement();
        figures.addProperty("disconnections", result.disconnections());
        figures.addProperty("displaced_users", displacement.users());
        figures.addProperty("longest_offline_ms", displacement.longestOfflineMs());
        figures.addProperty("peak_attaches_per_s", displacement.peakAttaches());
        figures.addProperty("offline_users", result.offline());
    }

    private static JsonObject storm(StormLedger.Figures figures) {
        JsonObject storm = new JsonObject();
        storm.addProperty("users", figures.users());
        storm.addProperty("attempts", figures.attempts());
        storm.addProperty("attempts_per_user", figures.attemptsPerUser());
        storm.addProperty("median_offline_ms", figures.medianOfflineMs());
        storm.addProperty("longest_offline_ms", figures.longestOfflineMs());
        storm.addProperty("others_disconnected", figures.othersDisconnected());
        return storm;
    }

    private void addMessages(JsonObject figures) {
        MessageLedger.Counts counts = result.counts();
        figures.addProperty("sent", counts.sent());
        figures.addProperty("acknowledged", counts.acknowledged());
        figures.addProperty("delivered", counts.delivered());
        figures.addProperty("lost", counts.lost());
        figures.addProperty("doubled", counts.doubled());
        figures.addProperty("out_of_order", counts.outOfOrder());
        figures.addProperty("errors", counts.errors());
        JsonObject delays = new JsonObject();
        delays.add("no_fault", delay(result.delays().noFault()));
        delays.add("fault", delay(result.delays().fault()));
        delays.add("surviving", delay(result.delays().surviving()));
        delays.add("displaced", delay(result.delays().displaced()));
        figures.add("delays", delays);
    }

    private static JsonObject delay(Histogram micros) {
        JsonObject delay = new JsonObject();
        delay.addProperty("messages", micros.getTotalCount());
        if (micros.getTotalCount() > 0) {
            Figures.add(delay, "", micros);
        }
        return delay;
    }

    private static JsonObject share(SessionLedger.Share users) {
        JsonObject share = new JsonObject();
        share.addProperty("users_before", users.before());
        share.addProperty("displaced", users.displaced());
        share.addProperty("users_after", users.after());
        return share;
    }

    private JsonObject phase(PhaseMeter.Span span) {
        JsonObject phase = new JsonObject();
        phase.addProperty("seconds", span.seconds());
        phase.addProperty("disconnections", span.disconnections());
        phase.addProperty("routers_cpu_ms", span.routersCpuMs());
        phase.addProperty("generator_cpu_ms", span.generatorCpuMs());
        JsonObject routers = new JsonObject();
        for (OnlineResult.Router router : result.routers()) {
            JsonObject usage = new JsonObject();
            usage.addProperty("cpu_ms", router.usageIn(span).cpuMs());
            router.usageIn(span).residentMb().ifPresent(mb -> usage.addProperty("resident_mb", mb));
            router.longestPauseMsIn(span).ifPresent(ms -> usage.addProperty("longest_gc_ms", ms));
            routers.add(router.id(), usage);
        }
        phase.add("routers", routers);
        return phase;
    }
}
