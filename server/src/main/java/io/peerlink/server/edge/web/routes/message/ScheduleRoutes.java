package io.peerlink.server.edge.web.routes.message;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.AcceptedSchedule;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ScheduleSelection;
import io.peerlink.protocol.v1.ScheduleState;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.statemachine.Conversations;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes for scheduled messages. */
public final class ScheduleRoutes {
    private ScheduleRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("GET /v1/scheduled", exchange -> list(exchange, "")).withQuery("state", "after", "limit"),
                Route.of("GET /v1/conversations/{name}/scheduled", exchange -> list(exchange, exchange.path("name")))
                        .withQuery("state", "after", "limit"),
                Route.of("GET /v1/conversations/{name}/scheduled/{schedule}", ScheduleRoutes::get),
                Route.of("DELETE /v1/conversations/{name}/scheduled/{schedule}", ScheduleRoutes::cancel));
    }

    static Reply accepted(Exchange exchange, AcceptedSchedule accepted) {
        return Reply.accepted(warnIfPast(exchange, toJson(exchange, scheduled(accepted))));
    }

    private static JsonObject warnIfPast(Exchange exchange, JsonObject schedule) {
        return exchange.query()
                        .time("at")
                        .filter(atMs -> atMs < System.currentTimeMillis())
                        .isPresent()
                ? Json.merge(schedule, Json.object("warning", "at is in the past, which means now"))
                : schedule;
    }

    private static CompletableFuture<Reply> list(Exchange exchange, String conversation) {
        boolean failed = exchange.query().oneOf("state", "scheduled", "failed").equals(Optional.of("failed"));
        return list(exchange, failed ? Operations.LIST_FAILED_SCHEDULES : Operations.LIST_SCHEDULED, conversation);
    }

    public static CompletableFuture<Reply> list(
            Exchange exchange, Operation<ListScheduledRequest, ListScheduledResponse> operation, String conversation) {
        ListScheduledRequest request = ListScheduledRequest.newBuilder()
                .setConversation(conversation)
                .setAfter(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(operation, request).thenApply(page -> page(exchange, page));
    }

    public static Reply page(Exchange exchange, ListScheduledResponse page) {
        return Reply.ok(Json.page(
                "scheduled",
                Json.array(page.getScheduledList(), scheduled -> toJson(exchange, scheduled)),
                page.getCursor()));
    }

    private static CompletableFuture<Reply> get(Exchange exchange) {
        return exchange.call(Operations.GET_SCHEDULED, selection(exchange))
                .thenApply(scheduled -> Reply.ok(toJson(exchange, scheduled)));
    }

    private static CompletableFuture<Reply> cancel(Exchange exchange) {
        ScheduleSelection selection = selection(exchange);
        return exchange.callIdempotent(Operations.CANCEL_SCHEDULED, () -> selection)
                .thenApply(scheduled -> cancelled(exchange, scheduled));
    }

    public static Reply cancelled(Exchange exchange, ScheduledMessage scheduled) {
        if (scheduled.getState() == ScheduleState.SCHEDULE_SENT) {
            String id = MessageJson.id(scheduled.getConversation(), scheduled.getSequence());
            throw new Problem(
                            409,
                            ErrorCode.ALREADY_SENT,
                            "the message was already sent as " + id,
                            "cancel or retract that message")
                    .with(Json.object("id", id));
        }
        return Reply.ok(toJson(exchange, scheduled));
    }

    /** A send that repeats an idempotency key can name a schedule that has ended. */
    private static ScheduledMessage scheduled(AcceptedSchedule accepted) {
        ScheduledMessage.Builder scheduled = ScheduledMessage.newBuilder()
                .setSchedule(accepted.getSchedule())
                .setConversation(accepted.getConversation())
                .setDueAtMs(accepted.getDueAtMs());
        if (accepted.hasError()) {
            scheduled.setState(ScheduleState.SCHEDULE_FAILED).setError(accepted.getError());
        } else if (accepted.getSequence() > 0) {
            scheduled.setState(ScheduleState.SCHEDULE_SENT).setSequence(accepted.getSequence());
        } else {
            scheduled.setState(
                    accepted.getCancelled() ? ScheduleState.SCHEDULE_CANCELLED : ScheduleState.SCHEDULE_PENDING);
        }
        return scheduled.build();
    }

    private static ScheduleSelection selection(Exchange exchange) {
        return ScheduleSelection.newBuilder()
                .setConversation(exchange.path("name"))
                .setSchedule(Parameters.parseNumber("the schedule id", exchange.path("schedule")))
                .build();
    }

    private static JsonObject toJson(Exchange exchange, ScheduledMessage scheduled) {
        String conversation = scheduled.getConversation();
        JsonObject json = new JsonObject();
        json.addProperty("schedule", Long.toString(scheduled.getSchedule()));
        String sender = scheduled.getSender().isEmpty() ? exchange.peer() : scheduled.getSender();
        json.addProperty("sender", sender);
        json.addProperty("conversation", conversation);
        json.addProperty("to", Conversations.otherSide(conversation, sender).orElse(conversation));
        json.add("due_at", Json.time(scheduled.getDueAtMs()));
        json.addProperty(
                "state", scheduled.getState().name().replace("SCHEDULE_", "").replace("PENDING", "SCHEDULED"));
        if (scheduled.getSequence() > 0) {
            json.addProperty("id", MessageJson.id(conversation, scheduled.getSequence()));
        }
        if (!scheduled.getOrderKey().isEmpty()) {
            json.addProperty("order_key", scheduled.getOrderKey());
        }
        if (scheduled.hasMessage()) {
            JsonObject content = MessageJson.single(scheduled.getMessage());
            List.of("id", "sender", "group", "sent_at").forEach(content::remove);
            return Json.merge(json, content);
        }
        return scheduled.hasError() ? Json.merge(json, MessageJson.error(scheduled.getError())) : json;
    }
}
