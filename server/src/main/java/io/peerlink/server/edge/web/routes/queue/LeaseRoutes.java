package io.peerlink.server.edge.web.routes.queue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.JobAction;
import io.peerlink.protocol.v1.JobResult;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.LeasedJobs;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Deadline;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.server.edge.web.routes.message.MessageRoutes;
import io.peerlink.server.edge.web.routes.message.SendRequest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** The routes for workers: leasing jobs, extending a lease and settling jobs. */
public final class LeaseRoutes {
    private static final String LEASE = "POST /v1/queues/{queue}/leases/{lease}/";
    private static final Pattern LEASE_ID = Pattern.compile("[0-9a-f]{16}");
    private static final int JOBS_MAX = 1_000;
    private static final Duration DELAY_MAX = Duration.ofDays(1);

    private LeaseRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("POST /v1/queues/{queue}/leases", LeaseRoutes::lease).withQuery("wait", "max", "instance"),
                Route.of(LEASE + "confirm", exchange -> settle(exchange, JobAction.JOB_CONFIRM))
                        .withFields("jobs"),
                Route.of(LEASE + "extend", LeaseRoutes::extend),
                Route.of(LEASE + "release", exchange -> settle(exchange, JobAction.JOB_RELEASE))
                        .withFields("jobs", "reason", "delay"),
                Route.of(LEASE + "reject", exchange -> settle(exchange, JobAction.JOB_REJECT))
                        .withFields("jobs", "reason"),
                Route.of(LEASE + "return", exchange -> settle(exchange, JobAction.JOB_RETURN))
                        .withFields("jobs"));
    }

    private static CompletableFuture<Reply> lease(Exchange exchange) {
        Deadline deadline = Deadline.after(MessageRoutes.waitTime(exchange.query(), "wait", Duration.ZERO));
        LeaseJobsRequest.Builder request = LeaseJobsRequest.newBuilder()
                .setQueue(exchange.path("queue"))
                .setLeaseId(newLeaseId(exchange))
                .setInstance(exchange.query().text("instance").orElse(""))
                .setJobsMax((int) Math.min(exchange.query().number("max").orElse(1L), JOBS_MAX));
        return exchange.callIdempotent(
                        Operations.LEASE_JOBS,
                        () -> request.setWaitMs(deadline.remainingMs()).build())
                .thenApply(lease -> Reply.ok(toJson(lease)));
    }

    /**
     * Chooses the lease id before the first attempt, so that a retry finds the same lease. The id need not be secret, because the core
     * checks who holds a lease. It is an odd number, because 0 would let the core choose.
     */
    private static long newLeaseId(Exchange exchange) {
        return SendRequest.idempotencyKey(exchange)
                        .map(key -> Signatures.sha256(ByteString.copyFromUtf8(key))
                                .asReadOnlyByteBuffer()
                                .getLong())
                        .orElseGet(() -> ThreadLocalRandom.current().nextLong())
                | 1;
    }

    private static JsonObject toJson(LeaseJobsResponse lease) {
        JsonArray jobs = new JsonArray();
        for (LeasedJobs run : lease.getJobsList()) {
            for (JsonObject job : MessageJson.messages(run.getMessages())) {
                job.addProperty("attempt", run.getAttempt());
                jobs.add(job);
            }
        }
        if (jobs.isEmpty()) {
            return Json.object("jobs", jobs);
        }
        return Json.object(
                "lease", HexFormat.of().toHexDigits(lease.getLeaseId()),
                "lease_ms", lease.getLeaseMs(),
                "ends_at", Json.time(lease.getEndsAtMs()),
                "max_attempts", lease.getMaxAttempts(),
                "jobs", jobs);
    }

    private static long leaseId(Exchange exchange) {
        String id = exchange.path("lease");
        if (!LEASE_ID.matcher(id).matches()) {
            throw Problem.badRequest(
                    Problem.quote(id) + " is not a lease id", "use the field lease of the response that had the jobs");
        }
        return HexFormat.fromHexDigitsToLong(id);
    }

    private static CompletableFuture<Reply> extend(Exchange exchange) {
        ExtendLeaseRequest request = ExtendLeaseRequest.newBuilder()
                .setQueue(exchange.path("queue"))
                .setLeaseId(leaseId(exchange))
                .build();
        return exchange.callIdempotent(Operations.EXTEND_LEASE, () -> request)
                .thenApply(lease -> Reply.ok(Json.object(
                        "ends_at",
                        Json.time(lease.getEndsAtMs()),
                        "cancelled",
                        Json.array(
                                lease.getCancelledList(),
                                job -> MessageJson.id(request.getQueue().toLowerCase(Locale.ROOT), job)))));
    }

    private static CompletableFuture<Reply> settle(Exchange exchange, JobAction action) {
        String queue = exchange.path("queue").toLowerCase(Locale.ROOT);
        JobResult.Builder result = JobResult.newBuilder()
                .setAction(action)
                .setReason(exchange.fields().optionalText("reason").orElse(""));
        exchange.fields().duration("delay").ifPresent(delay -> {
            if (delay.compareTo(DELAY_MAX) > 0) {
                throw Problem.badRequest("delay must be at most 24h", "choose a shorter delay");
            }
            result.setDelayMs(delay.toMillis());
        });
        SettleJobsRequest.Builder request =
                SettleJobsRequest.newBuilder().setQueue(exchange.path("queue")).setLeaseId(leaseId(exchange));
        sequences(exchange, queue).forEach(sequence -> request.addResults(result.setFirstSequence(sequence)));
        return exchange.callIdempotent(Operations.SETTLE_JOBS, request::build).thenApply(settled -> {
            if (settled.getLostCount() > 0) {
                throw new Problem(
                                409,
                                ErrorCode.LEASE_LOST,
                                "the lease no longer holds the jobs in the field lost",
                                "extend the lease while a job runs")
                        .with(Json.object(
                                "lost", Json.array(settled.getLostList(), lost -> MessageJson.id(queue, lost))));
            }
            return Reply.NO_CONTENT;
        });
    }

    /** Returns the sequences of the listed jobs. The list is required, because the core can report only a named job as lost. */
    private static List<Long> sequences(Exchange exchange, String queue) {
        String prefix = queue + "/";
        List<String> ids = exchange.fields().texts("jobs").orElse(List.of());
        if (ids.isEmpty() || ids.size() > JOBS_MAX || !ids.stream().allMatch(id -> id.startsWith(prefix))) {
            throw Problem.badRequest(
                    "the field jobs must list 1 to 1,000 ids of this queue's jobs", "an id looks like builds/17");
        }
        return ids.stream()
                .map(id -> Parameters.parseNumber("a job's number", id.substring(prefix.length())))
                .distinct()
                .toList();
    }
}
