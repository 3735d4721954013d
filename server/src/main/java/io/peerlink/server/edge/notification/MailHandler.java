package io.peerlink.server.edge.notification;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.MailSignInLinkRequest;
import io.peerlink.protocol.v1.MailSignInLinkResponse;
import io.peerlink.protocol.v1.MailSignInLinkResponse.Result;
import io.peerlink.protocol.v1.NotificationSettings;
import io.peerlink.protocol.v1.RequestSignInMailRequest;
import io.peerlink.protocol.v1.RequestSignInMailResponse;
import io.peerlink.protocol.v1.SetAddressRequest;
import io.peerlink.protocol.v1.UnsubscribeRequest;
import io.peerlink.protocol.v1.UnsubscribeResponse;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.LinkSecret;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.limits.HourlyLimiter;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.signin.SignInLinkHandler;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.net.SocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the calls that mail a sign-in link, confirm an address or unsubscribe. Only the leader serves them, so its limits hold for the whole
 * cluster. Every method throws, or fails with, {@link RouterException}. Thread-safe.
 */
public final class MailHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(MailHandler.class);
    private static final Duration REQUESTED_TTL = Duration.ofMinutes(15);
    private static final int PER_ADDRESS = 3;
    private static final int PER_CLIENT = 30;
    private static final int MAILS_PER_HOUR = 1_000;
    private static final int CODES_PER_USER = 5;
    private static final int GUESSES_PER_USER = 10;

    private final ServerConfig config;
    private final Notifier notifier;
    private final SettingsHandler settings;
    private final ContactChanges changes;
    private final LinearizableReads reads;
    private final RandomGenerator random;
    private final Executor work;

    private final HourlyLimiter byClient = new HourlyLimiter(PER_CLIENT);
    private final HourlyLimiter byAddress = new HourlyLimiter(PER_ADDRESS);
    /** Requests for unknown addresses can evict a key from the previous limiter, but not from this one. */
    private final HourlyLimiter linksByUser = new HourlyLimiter(PER_ADDRESS);

    private final HourlyLimiter allLinks = new HourlyLimiter(MAILS_PER_HOUR);
    private final HourlyLimiter codesByUser = new HourlyLimiter(CODES_PER_USER);
    private final HourlyLimiter codesByAddress = new HourlyLimiter(PER_ADDRESS);
    private final HourlyLimiter guesses = new HourlyLimiter(GUESSES_PER_USER);

    public MailHandler(EdgeContext context, Notifier notifier, SettingsHandler settings, LinearizableReads reads) {
        this.config = context.config();
        this.notifier = notifier;
        this.settings = settings;
        this.changes = new ContactChanges(context.batcher());
        this.reads = reads;
        this.random = context.random();
        this.work = context.work();
    }

    /** Answers before it looks the address up, so that neither the response nor its time shows who is a user. */
    public RequestSignInMailResponse requestLink(RequestSignInMailRequest request, @Nullable SocketAddress remote) {
        Issuer issuer = issuer(request.getIssuer())
                .filter(config.notifications()::signsInByMail)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.NOT_PERMITTED,
                        "this issuer mails no sign-in links",
                        "an operator can set mail.host, and sign-in.mail in the issuer"));
        String address = Addresses.require(request.getAddress());
        SettingsHandler.requireTurn(
                byClient.take(HourlyLimiter.keyOf(remote)), "too many links were asked for from your network address");
        SettingsHandler.requireTurn(
                byAddress.take(List.of(issuer.name(), address)), "too many links were asked for this email address");
        var _ = reads.awaitReadIndex().thenRunAsync(() -> mailRequestedLink(issuer, address), work);
        return RequestSignInMailResponse.getDefaultInstance();
    }

    private void mailRequestedLink(Issuer issuer, String address) {
        String peer = reads.read(
                        view -> Addresses.userOf(view, issuer, address).filter(user -> canSignIn(view, issuer, user)))
                .orElse(null);
        if (peer == null || linksByUser.take(peer) > 0 || allLinks.take("") > 0) {
            return;
        }
        LinkSecret link = LinkSecret.generate(peer, random);
        var _ = changes.createLink(issuer.name(), "", link, address, REQUESTED_TTL.toMillis())
                .thenAccept(created -> {
                    if (created) {
                        mailer().sendWithRetries(peer, letters().requestedLink(address, link));
                    }
                });
    }

    /** A back end can read the messages of others, so a mailbox must not open it. */
    private static boolean canSignIn(StateView view, Issuer issuer, String peer) {
        return view.contacts().of(peer, view.clockMs()).issuer().equals(issuer.name())
                && view.webhooks().backEndOf(peer).isEmpty();
    }

    public CompletableFuture<MailSignInLinkResponse> mailLink(String operator, MailSignInLinkRequest request) {
        Mailer mailer = mailer();
        Issuer issuer = issuer(request.getIssuer())
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_REQUEST,
                        "no issuer named \"" + ErrorMapper.printable(request.getIssuer()) + "\" signs users in",
                        "name an issuer that has the block sign-in"));
        String peer = Names.require(request.getPeer());
        long ttlMs = SignInLinkHandler.ttlMs(request.getTtlMs());
        String address = Addresses.parse(request.getAddress()).orElse(null);
        if (address == null) {
            return CompletableFuture.completedFuture(
                    response(Result.REFUSED, "this is not one email address in ASCII"));
        }
        LinkSecret link = LinkSecret.generate(peer, random);
        Relay.Letter letter = letters()
                .firstLink(
                        address,
                        link,
                        Instant.now().plusMillis(ttlMs),
                        config.notifications().signsInByMail(issuer));
        Supplier<CompletableFuture<MailSignInLinkResponse>> send = () -> changes.createLink(
                        issuer.name(), operator, link, address, ttlMs)
                .thenCompose(created -> created
                        ? mailer.send(peer, letter).thenCompose(answer -> record(peer, address, answer))
                        : CompletableFuture.completedFuture(response(Result.SKIPPED, "the user cannot sign in")));
        return reads.awaitReadIndex()
                .thenApplyAsync(_ -> reads.read(view -> obstacle(view, issuer, peer, address)), work)
                .thenCompose(obstacle ->
                        obstacle.map(CompletableFuture::completedFuture).orElseGet(send));
    }

    private static Optional<MailSignInLinkResponse> obstacle(
            StateView view, Issuer issuer, String peer, String address) {
        if (!canSignIn(view, issuer, peer)) {
            return Optional.of(response(Result.SKIPPED, "the user cannot sign in"));
        }
        ContactRecord contact = view.contacts().of(peer, view.clockMs()).settings();
        if (!contact.getAddress().isEmpty()) {
            return Optional.of(response(Result.SKIPPED, "the user has confirmed an address"));
        }
        if (contact.getAddressRetired()) {
            return Optional.of(
                    response(Result.SKIPPED, "the user's address was removed; create the link without --send"));
        }
        if (Addresses.userOf(view, issuer, address)
                .filter(user -> !user.equals(peer))
                .isPresent()) {
            return Optional.of(response(Result.REFUSED, "another user has this address"));
        }
        return view.contacts()
                .holder(issuer.name(), address)
                .map(_ -> response(Result.SKIPPED, "a link was mailed before"));
    }

    private CompletableFuture<MailSignInLinkResponse> record(String peer, String address, Relay.Answer answer) {
        return switch (answer.result()) {
            case SENT -> changes.invited(peer, address).thenApply(_ -> response(Result.SENT, ""));
            case REFUSED, GONE -> CompletableFuture.completedFuture(response(Result.REFUSED, answer.error()));
            case FAILED ->
                throw new RouterException(
                        ErrorCode.MAIL_FAILED,
                        "the relay did not accept the mail: " + answer.error(),
                        "run peerlink doctor on the leader, and repeat the command");
        };
    }

    private static MailSignInLinkResponse response(Result result, String reason) {
        return MailSignInLinkResponse.newBuilder()
                .setResult(result)
                .setReason(reason)
                .build();
    }

    public CompletableFuture<NotificationSettings> setAddress(Principal caller, SetAddressRequest request) {
        String peer = caller.peer();
        Issuer issuer = reads.read(view -> view.token(peer, caller.tokenHash()))
                .filter(StateView.TokenView::isSignIn)
                .flatMap(token -> issuer(token.issuer()))
                .orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.NOT_A_SIGN_IN)));
        if (request.getAddress().isEmpty()) {
            return store(caller, "");
        }
        Mailer mailer = mailer();
        String address = Addresses.require(request.getAddress());
        Optional<String> user = reads.read(view -> Addresses.userOf(view, issuer, address));
        if (user.filter(peer::equals).isPresent()) {
            return store(caller, address);
        }
        if (request.getCode().isEmpty()) {
            return mailCode(caller, address, mailer);
        }
        SettingsHandler.requireTurn(guesses.take(peer), "too many codes were tried");
        long nowMs = reads.read(StateView::clockMs);
        if (notifier.keys()
                .stored()
                .filter(keys -> MailCodes.confirms(keys, peer, address, request.getCode(), nowMs))
                .isEmpty()) {
            throw new RouterException(ErrorCode.BAD_CODE, "the code is wrong or has expired", "ask for a new one");
        }
        // Only someone who reads the mailbox learns this.
        if (user.isPresent()) {
            throw new RouterException(ErrorMapper.error(Rejection.ADDRESS_TAKEN));
        }
        return store(caller, address);
    }

    /** After a restore, the line in the log tells the operator whose earlier address is back. */
    private CompletableFuture<NotificationSettings> store(Principal caller, String address) {
        return settings.change(
                caller,
                () -> changes.setAddress(caller, address)
                        .thenRun(() -> LOGGER.info(
                                RepeatLimiter.EXEMPT, "changed the email address of peer {}", caller.peer())));
    }

    private CompletableFuture<NotificationSettings> mailCode(Principal caller, String address, Mailer mailer) {
        String peer = caller.peer();
        SettingsHandler.requireTurn(codesByUser.take(peer), "too many codes were asked for");
        SettingsHandler.requireTurn(codesByAddress.take(address), "too many codes were asked for");
        long nowMs = reads.read(StateView::clockMs);
        return notifier.keys()
                .get()
                .thenCompose(keys -> mailer.send(
                        peer, letters().confirmation(address, MailCodes.confirmation(keys, peer, address, nowMs))))
                .thenComposeAsync(
                        answer -> switch (answer.result()) {
                            case SENT -> settings.get(caller);
                            case REFUSED, GONE ->
                                throw new RouterException(
                                        ErrorCode.BAD_ADDRESS, "the relay refused this address", "check its spelling");
                            case FAILED ->
                                throw new RouterException(
                                        ErrorCode.MAIL_FAILED,
                                        "the relay did not accept the mail",
                                        "try again later; the router's log has the cause");
                        },
                        work);
    }

    public CompletableFuture<UnsubscribeResponse> unsubscribe(UnsubscribeRequest request) {
        String code = request.getCode();
        String peer = MailCodes.userOf(code).orElseThrow(MailHandler::staleLink);
        return reads.awaitReadIndex()
                .thenComposeAsync(
                        _ -> {
                            ContactRecord stored = reads.read(
                                            view -> view.contacts().of(peer, view.clockMs()))
                                    .settings();
                            if (notifier.keys()
                                    .stored()
                                    .filter(keys -> MailCodes.isEqual(
                                            code, MailCodes.unsubscribe(keys, peer, stored.getAddress())))
                                    .isEmpty()) {
                                throw staleLink();
                            }
                            return stored.getMailOff()
                                    ? CompletableFuture.completedFuture(true)
                                    : changes.stopMail(peer, stored.getAddress())
                                            .thenApply(_ -> true);
                        },
                        work)
                .thenApply(_ -> UnsubscribeResponse.getDefaultInstance());
    }

    private static RouterException staleLink() {
        return new RouterException(
                ErrorCode.BAD_CODE,
                "the link is incomplete, or for an address that is no longer in use",
                "change the settings in the app");
    }

    private Optional<Issuer> issuer(String name) {
        return config.access().issuers().stream()
                .filter(issuer -> issuer.name().equals(name) && issuer.signIn().isPresent())
                .findAny();
    }

    private Mailer mailer() {
        return notifier.mailer()
                .orElseThrow(() -> new RouterException(
                        ErrorCode.NOT_PERMITTED,
                        "the routers have no mail relay",
                        "an operator can set mail.host and mail.from"));
    }

    private Letters letters() {
        return new Letters(config.notifications().mail().orElseThrow());
    }
}
