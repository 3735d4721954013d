package io.peerlink.server.edge.notification;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.NotificationSettings;
import io.peerlink.protocol.v1.ReportActivityRequest;
import io.peerlink.protocol.v1.ReportActivityResponse;
import io.peerlink.protocol.v1.SetChannelSubscriptionRequest;
import io.peerlink.protocol.v1.SetPushSubscriptionRequest;
import io.peerlink.protocol.v1.TestPushResponse;
import io.peerlink.protocol.v1.UpdateNotificationSettingsRequest;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.limits.HourlyLimiter;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.edge.webhook.Destination;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.PushSubscription;
import io.peerlink.statemachine.ContactView;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Serves a user's calls about its pushes and its settings. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class SettingsHandler {
    private static final int APP_URL_LENGTH_MAX = 256;
    private static final int TESTS_PER_HOUR = 30;

    private final Notifier notifier;
    private final UnaryAdmission admission;
    private final ContactChanges changes;
    private final LinearizableReads reads;
    private final Executor work;
    private final HourlyLimiter tests = new HourlyLimiter(TESTS_PER_HOUR);

    public SettingsHandler(Notifier notifier, WritePath writes, LinearizableReads reads, Executor work) {
        this.notifier = notifier;
        this.admission = writes.admission();
        this.changes = new ContactChanges(writes.batcher());
        this.reads = reads;
        this.work = work;
    }

    public CompletableFuture<NotificationSettings> get(Principal caller) {
        ContactView.Contact contact = contact(caller);
        ContactRecord stored = contact.settings();
        NotificationSettings.Builder settings = NotificationSettings.newBuilder()
                .setSubscribed(contact.devices().containsKey(caller.tokenHash()))
                .setDevices(contact.devices().size())
                .setMailAvailable(notifier.mailer().isPresent())
                .setAddress(stored.getAddress())
                .setMail(!stored.getMailOff())
                .setHideExcerpts(stored.getHideExcerpts());
        stored.getChannelsList().forEach(channel -> settings.addChannels(channel.getName()));
        if (stored.hasQuiet()) {
            settings.getQuietHoursBuilder()
                    .setZone(stored.getQuiet().getZone())
                    .setStartMinute(stored.getQuiet().getStartMinute())
                    .setEndMinute(stored.getQuiet().getEndMinute());
        }
        return notifier.sendsPushes()
                ? notifier.keys()
                        .get()
                        .thenApply(keys ->
                                settings.setPushKey(WebPush.publicKey(keys)).build())
                : CompletableFuture.completedFuture(settings.build());
    }

    private ContactView.Contact contact(Principal caller) {
        return reads.read(view -> view.contacts().of(caller.peer(), view.clockMs()));
    }

    public CompletableFuture<NotificationSettings> update(Principal caller, UpdateNotificationSettingsRequest request) {
        if (!request.getQuietHours().getZone().isEmpty()) {
            QuietTimes.requireValid(request.getQuietHours());
        }
        return change(caller, () -> changes.update(caller, request));
    }

    public CompletableFuture<NotificationSettings> setChannel(Principal caller, SetChannelSubscriptionRequest request) {
        String channel = Names.require(request.getChannel());
        return change(caller, () -> changes.setChannel(caller, channel, request.getSubscribed()));
    }

    /** An app repeats the call at each start, so an unchanged subscription writes nothing. */
    public CompletableFuture<NotificationSettings> subscribe(Principal caller, SetPushSubscriptionRequest request) {
        PushSubscription wanted =
                request.getEndpoint().isEmpty() ? PushSubscription.getDefaultInstance() : parse(request);
        PushSubscription stored =
                contact(caller).devices().getOrDefault(caller.tokenHash(), PushSubscription.getDefaultInstance());
        if (stored.toBuilder().clearSinceMs().build().equals(wanted)) {
            return get(caller);
        }
        return change(caller, () -> {
            if (!wanted.getEndpoint().isEmpty()) {
                requireUsableKeys(wanted);
            }
            // The dispatcher relies on the keys of every stored subscription.
            return notifier.keys().get().thenCompose(_ -> changes.subscribe(caller, wanted));
        });
    }

    private PushSubscription parse(SetPushSubscriptionRequest request) {
        if (!notifier.sendsPushes() || !notifier.pushes().allows(request.getEndpoint())) {
            throw new RouterException(
                    ErrorCode.NOT_PERMITTED,
                    "the endpoint is not at a push service that this router may use",
                    "an operator can add its origin to push.allow");
        }
        if (request.getAppUrl().length() > APP_URL_LENGTH_MAX
                || Destination.parse(request.getAppUrl()).isEmpty()) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "app_url is not an HTTP or HTTPS address of up to 256 characters",
                    "pass the address of the page, without a fragment");
        }
        try {
            return PushSubscription.newBuilder()
                    .setEndpoint(request.getEndpoint())
                    .setPublicKey(ByteString.copyFrom(Base64.getUrlDecoder().decode(request.getP256Dh())))
                    .setAuthSecret(ByteString.copyFrom(Base64.getUrlDecoder().decode(request.getAuth())))
                    .setAppUrl(request.getAppUrl())
                    .build();
        } catch (IllegalArgumentException _) {
            throw badKeys();
        }
    }

    private static void requireUsableKeys(PushSubscription subscription) {
        try {
            WebPush.encrypt(subscription, "");
        } catch (IllegalArgumentException _) {
            throw badKeys();
        }
    }

    private static RouterException badKeys() {
        return new RouterException(
                ErrorCode.BAD_REQUEST,
                "p256dh and auth are not the keys of a push subscription",
                "pass the values of PushSubscription.toJSON()");
    }

    public CompletableFuture<TestPushResponse> test(Principal caller) {
        PushSubscription device = contact(caller).devices().get(caller.tokenHash());
        if (device == null) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "this sign-in has no push subscription", "subscribe first");
        }
        requireTurn(tests.take(caller.peer()), "too many test pushes (limit " + TESTS_PER_HOUR + " an hour)");
        Notice notice = new Notice("test", "Notifications work", "This device will notify you of new messages.", "/");
        return notifier.keys()
                .get()
                .thenCompose(keys -> notifier.pushes().send(new PushSender.Push(keys, caller.peer(), device, notice)))
                .thenApply(answer -> TestPushResponse.newBuilder()
                        .setError(answer.response().error())
                        .build());
    }

    public ReportActivityResponse reportActivity(Principal caller, ReportActivityRequest request) {
        admission.admitSignal(caller.peer());
        notifier.reportActivity(caller, request.getActive());
        return ReportActivityResponse.getDefaultInstance();
    }

    /** Charges the caller for a change, makes it, and returns the new settings. */
    CompletableFuture<NotificationSettings> change(Principal caller, Supplier<CompletableFuture<?>> command) {
        admission.admit(caller.peer(), 0, 1);
        return command.get().thenCompose(_ -> reads.awaitReadIndex()).thenComposeAsync(_ -> get(caller), work);
    }

    /** @param waitMs the result of {@link HourlyLimiter#take} */
    static void requireTurn(long waitMs, String message) {
        if (waitMs > 0) {
            throw new RouterException(
                    ErrorMapper.retryAfter(ErrorMapper.error(ErrorCode.RATE_LIMITED, message, ""), waitMs));
        }
    }
}
