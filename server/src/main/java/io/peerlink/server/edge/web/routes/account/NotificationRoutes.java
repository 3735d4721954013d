package io.peerlink.server.edge.web.routes.account;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetNotificationSettingsRequest;
import io.peerlink.protocol.v1.NotificationSettings;
import io.peerlink.protocol.v1.QuietHours;
import io.peerlink.protocol.v1.ReportActivityRequest;
import io.peerlink.protocol.v1.RequestSignInMailRequest;
import io.peerlink.protocol.v1.SetAddressRequest;
import io.peerlink.protocol.v1.SetChannelSubscriptionRequest;
import io.peerlink.protocol.v1.SetPushSubscriptionRequest;
import io.peerlink.protocol.v1.TestPushRequest;
import io.peerlink.protocol.v1.UnsubscribeRequest;
import io.peerlink.protocol.v1.UpdateNotificationSettingsRequest;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.JsonFields;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The routes for pushes, for mail, and for a sign-in by mail. */
public final class NotificationRoutes {
    private static final Pattern CODE = Pattern.compile("[a-z0-9._-]{1,100}");

    private NotificationRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("GET /v1/me/notifications", NotificationRoutes::get),
                Route.of("PATCH /v1/me/notifications", NotificationRoutes::update)
                        .withFields("mail", "hide_excerpts"),
                Route.of("PUT /v1/me/notifications/quiet-hours", NotificationRoutes::setQuietHours)
                        .withFields("zone", "start", "end"),
                Route.of(
                        "DELETE /v1/me/notifications/quiet-hours",
                        exchange -> setQuietHours(exchange, QuietHours.newBuilder())),
                Route.of("PUT /v1/me/notifications/channels/{group}", exchange -> setChannel(exchange, true)),
                Route.of("DELETE /v1/me/notifications/channels/{group}", exchange -> setChannel(exchange, false)),
                Route.of("PUT /v1/me/push", NotificationRoutes::subscribe)
                        .withFields("endpoint", "p256dh", "auth", "app_url"),
                Route.of(
                        "DELETE /v1/me/push",
                        exchange -> settings(
                                exchange,
                                Operations.SET_PUSH_SUBSCRIPTION,
                                SetPushSubscriptionRequest.getDefaultInstance())),
                Route.of("POST /v1/me/push/test", NotificationRoutes::test),
                Route.of("PUT /v1/me/activity", exchange -> reportActivity(exchange, true)),
                Route.of("DELETE /v1/me/activity", exchange -> reportActivity(exchange, false)),
                Route.of("PUT /v1/me/address", NotificationRoutes::setAddress).withFields("address", "code"),
                Route.of(
                        "DELETE /v1/me/address",
                        exchange -> settings(exchange, Operations.SET_ADDRESS, SetAddressRequest.getDefaultInstance())),
                Route.of("POST /v1/sign-ins/mail", NotificationRoutes::requestLink)
                        .withFields("issuer", "address")
                        .withAccess(Route.Access.PUBLIC),
                Route.of("GET /v1/unsubscribe/{code}", NotificationRoutes::showUnsubscribe)
                        .withAccess(Route.Access.PUBLIC),
                Route.of("POST /v1/unsubscribe/{code}", NotificationRoutes::unsubscribe)
                        .withRawBody()
                        .withAccess(Route.Access.PUBLIC));
    }

    private static CompletableFuture<Reply> get(Exchange exchange) {
        return settings(
                exchange, Operations.GET_NOTIFICATION_SETTINGS, GetNotificationSettingsRequest.getDefaultInstance());
    }

    private static CompletableFuture<Reply> update(Exchange exchange) {
        UpdateNotificationSettingsRequest.Builder request = UpdateNotificationSettingsRequest.newBuilder();
        exchange.fields().optionalFlag("mail").ifPresent(request::setMail);
        exchange.fields().optionalFlag("hide_excerpts").ifPresent(request::setHideExcerpts);
        return settings(exchange, Operations.UPDATE_NOTIFICATION_SETTINGS, request.build());
    }

    private static CompletableFuture<Reply> setQuietHours(Exchange exchange) {
        JsonFields fields = exchange.fields();
        return setQuietHours(
                exchange,
                QuietHours.newBuilder()
                        .setZone(required(fields, "zone"))
                        .setStartMinute(minute(fields, "start"))
                        .setEndMinute(minute(fields, "end")));
    }

    private static CompletableFuture<Reply> setQuietHours(Exchange exchange, QuietHours.Builder hours) {
        return settings(
                exchange,
                Operations.UPDATE_NOTIFICATION_SETTINGS,
                UpdateNotificationSettingsRequest.newBuilder()
                        .setQuietHours(hours)
                        .build());
    }

    private static int minute(JsonFields fields, String name) {
        try {
            return LocalTime.parse(fields.text(name)).get(ChronoField.MINUTE_OF_DAY);
        } catch (DateTimeException _) {
            throw Problem.badRequest(name + " is not a time of the day", "pass a time such as 22:30");
        }
    }

    /** In the core's requests, an empty value removes a setting. */
    private static String required(JsonFields fields, String name) {
        if (fields.text(name).isEmpty()) {
            throw Problem.badRequest(name + " is empty", "to remove the setting, use DELETE");
        }
        return fields.text(name);
    }

    private static CompletableFuture<Reply> setChannel(Exchange exchange, boolean subscribed) {
        SetChannelSubscriptionRequest request = SetChannelSubscriptionRequest.newBuilder()
                .setChannel(exchange.path("group"))
                .setSubscribed(subscribed)
                .build();
        return settings(exchange, Operations.SET_CHANNEL_SUBSCRIPTION, request);
    }

    private static CompletableFuture<Reply> subscribe(Exchange exchange) {
        JsonFields fields = exchange.fields();
        SetPushSubscriptionRequest request = SetPushSubscriptionRequest.newBuilder()
                .setEndpoint(required(fields, "endpoint"))
                .setP256Dh(fields.text("p256dh"))
                .setAuth(fields.text("auth"))
                .setAppUrl(fields.text("app_url"))
                .build();
        return settings(exchange, Operations.SET_PUSH_SUBSCRIPTION, request);
    }

    private static CompletableFuture<Reply> test(Exchange exchange) {
        return exchange.call(Operations.TEST_PUSH, TestPushRequest.getDefaultInstance())
                .thenApply(result -> Reply.ok(Json.object("error", Json.orNull(result.getError()))));
    }

    private static CompletableFuture<Reply> reportActivity(Exchange exchange, boolean active) {
        return exchange.call(
                        Operations.REPORT_ACTIVITY,
                        ReportActivityRequest.newBuilder().setActive(active).build())
                .thenApply(_ -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> setAddress(Exchange exchange) {
        SetAddressRequest request = SetAddressRequest.newBuilder()
                .setAddress(required(exchange.fields(), "address"))
                .setCode(exchange.fields().optionalText("code").orElse(""))
                .build();
        return settings(exchange, Operations.SET_ADDRESS, request);
    }

    private static CompletableFuture<Reply> requestLink(Exchange exchange) {
        RequestSignInMailRequest request = RequestSignInMailRequest.newBuilder()
                .setIssuer(exchange.fields().text("issuer"))
                .setAddress(exchange.fields().text("address"))
                .build();
        return exchange.call(Operations.REQUEST_SIGN_IN_MAIL, request).thenApply(_ -> Reply.accepted(new JsonObject()));
    }

    /** Scanners follow the links in a mail, so this only leads to the app's button. */
    private static CompletableFuture<Reply> showUnsubscribe(Exchange exchange) {
        String code = exchange.path("code");
        if (!CODE.matcher(code).matches()) {
            throw new Problem(
                    400, ErrorCode.BAD_CODE, "the link is not one from a mail", "change the settings in the app");
        }
        exchange.request().response().putHeader("Location", "../../chat/#unsubscribe=" + code);
        return CompletableFuture.completedFuture(new Reply(303, "{}"));
    }

    private static CompletableFuture<Reply> unsubscribe(Exchange exchange) {
        UnsubscribeRequest request =
                UnsubscribeRequest.newBuilder().setCode(exchange.path("code")).build();
        return exchange.callIdempotent(Operations.UNSUBSCRIBE, () -> request).thenApply(_ -> Reply.NO_CONTENT);
    }

    private static <Q extends Message> CompletableFuture<Reply> settings(
            Exchange exchange, Operation<Q, NotificationSettings> operation, Q request) {
        return exchange.callIdempotent(operation, () -> request).thenApply(settings -> Reply.ok(json(settings)));
    }

    private static JsonObject json(NotificationSettings settings) {
        QuietHours quiet = settings.getQuietHours();
        return Json.object(
                "push_key", Json.orNull(settings.getPushKey()),
                "subscribed", settings.getSubscribed(),
                "devices", settings.getDevices(),
                "mail_available", settings.getMailAvailable(),
                "address", Json.orNull(settings.getAddress()),
                "mail", settings.getMail(),
                "hide_excerpts", settings.getHideExcerpts(),
                "quiet_hours",
                        settings.hasQuietHours()
                                ? Json.object(
                                        "zone",
                                        quiet.getZone(),
                                        "start",
                                        time(quiet.getStartMinute()),
                                        "end",
                                        time(quiet.getEndMinute()))
                                : JsonNull.INSTANCE,
                "channels", Json.array(settings.getChannelsList(), name -> name));
    }

    private static String time(int minute) {
        return LocalTime.MIDNIGHT.plusMinutes(minute).toString();
    }
}
