package io.peerlink.server.edge.web.routes.message;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.AcceptedSends;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.RecipientState;
import io.peerlink.protocol.v1.RecipientStatus;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.routes.common.Deadline;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Waits until a message has reached a state for all of its recipients, or has failed for one. A job ends with DELIVERED.
 *
 * <p>It polls the status with a growing delay, which also works across a failover and for a message without receipts.
 * States never regress, so each poll resumes at the first recipient that was still behind.
 */
final class StateWait {
    private static final Duration DELAY_MIN = Duration.ofMillis(5);
    private static final Duration DELAY_MAX = Duration.ofMillis(250);
    /** The states from worst to best. The result is the worst state of any recipient. */
    private static final List<RecipientState> ORDER = List.of(
            RecipientState.STATE_SENT,
            RecipientState.STATE_EXPIRED,
            RecipientState.STATE_LEFT,
            RecipientState.STATE_DELIVERED,
            RecipientState.STATE_READ);

    private final Exchange exchange;
    private final RecipientState wanted;
    private final Deadline deadline;
    private final GetStatusRequest.Builder request;
    private final CompletableFuture<JsonObject> result = new CompletableFuture<>();
    private RecipientState worstSettled = RecipientState.STATE_READ;

    /** The result if the message is trimmed during the wait. */
    private RecipientState reached = RecipientState.STATE_SENT;

    private Duration delay = DELAY_MIN;

    private StateWait(Exchange exchange, AcceptedSends sent, RecipientState wanted, Duration timeout) {
        this.exchange = exchange;
        this.wanted = wanted;
        this.deadline = Deadline.after(timeout);
        this.request = GetStatusRequest.newBuilder()
                .setConversation(sent.getConversation())
                .setReportFailures(true)
                .setReportErased(true)
                .setSequence(sent.getFirstMessageSequence());
    }

    /**
     * Returns the fields for the response. Never fails: the message is sent whatever happens to the wait, and a client must not send it
     * again.
     */
    static CompletableFuture<JsonObject> await(
            Exchange exchange, AcceptedSends sent, RecipientState wanted, Duration timeout) {
        StateWait wait = new StateWait(exchange, sent, wanted, timeout);
        wait.poll();
        return wait.result;
    }

    private void poll() {
        exchange.call(Operations.GET_STATUS, request.build()).whenComplete((status, failure) -> {
            if (failure == null) {
                inspect(status);
            } else if (Problem.of(failure).error().getRetryable()
                    && !deadline.hasPassed()
                    && !exchange.requests().isRefusing()) {
                pollLater();
            } else {
                complete(reached);
            }
        });
    }

    private void inspect(GetStatusResponse status) {
        for (RecipientStatus recipient : status.getRecipientsList()) {
            RecipientState state = recipient.getState();
            if (state == RecipientState.STATE_FAILED
                    || recipient.getCancelled()
                    || (status.hasJob() && state != RecipientState.STATE_SENT)) {
                complete(recipient, status.hasJob());
                return;
            }
        }
        if (!status.getMore() && status.getRecipientsCount() > 0) {
            reached = status.getRecipientsList().stream()
                    .map(RecipientStatus::getState)
                    .reduce(worstSettled, StateWait::worse);
        }
        for (RecipientStatus recipient : status.getRecipientsList()) {
            RecipientState state = recipient.getState();
            boolean behind = state == RecipientState.STATE_SENT
                    || (state == RecipientState.STATE_DELIVERED && wanted == RecipientState.STATE_READ);
            if (behind && !deadline.hasPassed()) {
                pollLater();
                return;
            }
            worstSettled = worse(state, worstSettled);
            request.setAfterPeer(recipient.getPeer());
        }
        if (status.getMore() && worstSettled != RecipientState.STATE_SENT) {
            poll();
        } else {
            complete(request.getAfterPeer().isEmpty() ? RecipientState.STATE_SENT : worstSettled);
        }
    }

    private static RecipientState worse(RecipientState one, RecipientState other) {
        return ORDER.indexOf(one) < ORDER.indexOf(other) ? one : other;
    }

    private void complete(RecipientState state) {
        result.complete(Json.object("state", MessageJson.state(state)));
    }

    /** Reports the one recipient that decides the result: a job's worker, a peer that gave up, or the first one for which the message was cancelled. */
    private void complete(RecipientStatus recipient, boolean job) {
        boolean failed = recipient.getState() == RecipientState.STATE_FAILED;
        // The core names the queue itself if no worker ended the job.
        boolean named = !job || !recipient.getPeer().equals(request.getConversation());
        result.complete(Json.merge(
                Json.object("state", MessageJson.state(recipient), "cancelled", Json.ifTrue(recipient.getCancelled())),
                named ? Json.object(job ? "worker" : "peer", recipient.getPeer()) : Json.object(),
                failed ? MessageJson.failure(recipient.getFailure()) : Json.object()));
    }

    private void pollLater() {
        exchange.connection().delay(delay).thenRun(this::poll);
        delay = Duration.ofNanos(Math.min(delay.toNanos() * 3 / 2, DELAY_MAX.toNanos()));
    }
}
