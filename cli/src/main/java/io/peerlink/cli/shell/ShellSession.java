package io.peerlink.cli.shell;

import io.peerlink.cli.connect.ClusterWait;
import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.NoticeViews;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.ConnectionListener;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.ManagedGroup;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.ReadMark;
import io.peerlink.client.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One peer's session in the shell. Commands run on the shell's thread. Outcomes, messages and receipts are printed as they arrive on the
 * client's callback thread.
 */
final class ShellSession implements AutoCloseable {
    private static final Duration ATTACH_PAUSE = Duration.ofMillis(200);

    private final PeerSource peers;
    private final Duration timeout;
    private final Printer printer;
    private final ConnectionListener connections;
    private final ScriptRetries retries;
    private final SentLog log = new SentLog();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<Long, CompletableFuture<Void>> outstanding = new ConcurrentHashMap<>();
    private final AtomicLong requestNumber = new AtomicLong();
    private volatile @Nullable PeerLinkClient client;
    /** The reason why the last attach failed. Null if the name is merely unregistered. */
    private volatile @Nullable PeerLinkException notAttached;

    private volatile @Nullable MessageId lastSent;
    private volatile ExitCode firstFailure = ExitCode.OK;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /** The attach at the start, and its first attempt. Commands wait for that attempt, and afterwards fail at once during an outage. */
    private volatile CompletableFuture<Void> attaching = CompletableFuture.completedFuture(null);

    private volatile CompletableFuture<Void> firstAttempt = attaching;
    private volatile boolean closing;
    private volatile boolean encrypting;
    private volatile int line;
    private volatile @Nullable Consumer<String> activity;
    private CompletableFuture<Void> receiptsShown = CompletableFuture.completedFuture(null);

    /** @param timeout how long to wait for a response */
    ShellSession(PeerSource peers, Duration timeout, Printer printer, ConnectionListener connections) {
        this.peers = peers;
        this.timeout = timeout;
        this.printer = printer;
        this.connections = connections;
        this.retries = new ScriptRetries(timeout, ended);
    }

    /** Makes commands wait out temporary refusals, because nobody is there to type them again. */
    void runScript() {
        retries.enable();
    }

    /**
     * Attaches if this machine has a key for the name. An unregistered name is not a failure, because REGISTER may follow. While the
     * cluster is down, this method returns after a short wait and the attach continues in the background.
     */
    void attachIfRegistered(String name) {
        if (name.isEmpty() || !peers.hasKey(name)) {
            return;
        }
        CompletableFuture<Void> firstTry = new CompletableFuture<>();
        firstAttempt = firstTry;
        attaching = CompletableFuture.runAsync(() -> keepAttaching(name, firstTry), task -> {
            Thread thread = new Thread(task, "shell-attach");
            thread.setDaemon(true);
            thread.start();
        });
        attaching.whenComplete((done, failure) -> firstTry.complete(null));
        attaching
                .copy()
                .completeOnTimeout(null, ClusterWait.QUIET.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!attaching.isDone()) {
            System.err.println("note: waiting for the cluster");
        }
    }

    private void keepAttaching(String name, CompletableFuture<Void> firstTry) {
        while (!closing) {
            try {
                attach(name, false);
                return;
            } catch (PeerLinkException e) {
                if (e.code() != ErrorCode.UNAVAILABLE) {
                    if (e.code() != ErrorCode.NOT_REGISTERED) {
                        fail(e);
                    }
                    return;
                }
            }
            firstTry.complete(null);
            LockSupport.parkNanos(ATTACH_PAUSE.toNanos());
        }
    }

    /** Fails a script that ends without ever having reached the cluster. */
    void requireCluster() {
        firstAttempt.join();
        PeerLinkException outage = notAttached;
        if (!attaching.isDone() && client == null && outage != null && firstFailure == ExitCode.OK) {
            fail(outage);
        }
    }

    /**
     * Returns advice on how to attach, or an empty string if the shell is attached or there is no advice.
     *
     * @param name the name given with {@code --id}; may be empty
     */
    String nextStep(String name) {
        PeerLinkException refusal = notAttached;
        if (client != null || !attaching.isDone()) {
            return "";
        }
        if (refusal == null) {
            return "Not registered here yet: type REGISTER" + (name.isEmpty() ? " NAME" : "");
        }
        return refusal.retryable() ? "Not attached: type REGISTER to try again" : refusal.hint();
    }

    /** Registers the name and attaches. Succeeds if the name already has this machine's key. */
    void register(String name) {
        firstAttempt.join();
        PeerLinkClient current = attaching.isDone() ? client : client();
        if (current != null && !current.name().equals(lowerCase(name))) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "CONFLICT",
                    "this shell is already attached as " + current.name(),
                    "start another shell for " + name);
        }
        if (ended.isDone()) {
            throw new CliException(
                    ExitCode.FAILED, "SESSION_ENDED", "the routers ended this session", "restart the shell");
        }
        PeerLinkClient registered = current == null ? attach(name, true) : current;
        printer.print(new OutputEvent.Registered(registered.name()));
    }

    private PeerLinkClient attach(String name, boolean register) {
        CompletableFuture<PeerLinkException> refusal = new CompletableFuture<>();
        PeerLinkClient attached;
        try {
            attached = peers.attach(name, register, event -> {
                connections.onEvent(event);
                if (event instanceof ConnectionEvent.Refused refused) {
                    refusal.complete(refused.error());
                }
            });
        } catch (PeerLinkException e) {
            notAttached = e.code() == ErrorCode.NOT_REGISTERED ? null : e;
            throw e;
        }
        client = attached;
        if (closing) {
            attached.close();
            return attached;
        }
        attached.onReceipt(this::onReceipt);
        attached.onNotice(notice -> NoticeViews.notice(notice).ifPresent(printer::print));
        attached.subscribe(this::onMessage);
        Consumer<String> lines = activity;
        if (lines != null) {
            attached.chat().watch(List.of(), new LiveActivity(attached.name(), lines));
        }
        names.add(attached.name());
        // Handle refusals only from here on. A refusal of the first attach was thrown above.
        refusal.thenAccept(this::end);
        return attached;
    }

    private void end(PeerLinkException refusal) {
        fail(refusal);
        ended.complete(null);
    }

    /** Returns a future that completes after the routers have permanently refused this session and the error is printed. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Returns the client, once it has attached. */
    Optional<PeerLinkClient> attached() {
        return Optional.ofNullable(client);
    }

    /** Names seen so far: peers, groups and conversations, for completion. */
    Set<String> names() {
        return names;
    }

    /** The newest message that this shell sent. */
    Optional<MessageId> lastSent() {
        return Optional.ofNullable(lastSent);
    }

    private PeerLinkClient client() {
        if (client == null) {
            firstAttempt.join();
        }
        PeerLinkClient current = client;
        if (current == null) {
            PeerLinkException refusal = notAttached;
            if (refusal != null) {
                throw refusal;
            }
            throw new CliException(
                    ExitCode.NOT_FOUND, "NOT_REGISTERED", "not registered here yet", "type REGISTER or REGISTER NAME");
        }
        return current;
    }

    /** Passes typing and the sends of other devices to {@code lines}, which must neutralise them. Call it before attaching. */
    void showActivity(Consumer<String> lines) {
        activity = lines;
    }

    private OutgoingMessage compose(String to, String text) {
        names.add(to);
        OutgoingMessage plain = OutgoingMessage.text(to, text);
        return encrypting ? plain.sealed() : plain;
    }

    void send(String to, String text) {
        send(to, compose(to, text));
    }

    /** Answers a message's sender. A conversation's name selects its newest message. */
    void reply(String id, String text) {
        MessageId original = message(id);
        MessageStatus status = query(client -> client.status(original));
        if (status.sender().equals(client().name()) && !id.contains("/")) {
            throw new IllegalArgumentException(
                    "the newest message, " + original + ", is your own; give an id from HISTORY");
        }
        send(status.sender(), compose(status.sender(), text).inReplyTo(original));
    }

    /** Sends a request, and blocks until its reply is printed. */
    void request(String to, String text) {
        awaitOutcomes();
        PeerLinkClient attached = client();
        printer.print(OutputEvent.Received.of(retries.repeat(() -> attached.request(compose(to, text), timeout))));
    }

    void createQueue(String name, QueueOptions options) {
        names.add(name);
        submitAndPrint(
                () -> client().queue(name).create(options), done -> new OutputEvent.QueueCreated(lowerCase(name)));
    }

    void joinQueue(String name) {
        names.add(name);
        submitAndPrint(() -> client().queue(name).join(), done -> new OutputEvent.Joined(lowerCase(name)));
    }

    private void send(String to, OutgoingMessage message) {
        submitAndPrint(message.to(), () -> client().sendAsync(message), receipt -> {
            log.sent(receipt.id());
            lastSent = receipt.id();
            return new OutputEvent.Sent(receipt.id(), to, receipt.recipients());
        });
    }

    /** Enables or disables end-to-end encryption of subsequent messages. */
    void encrypt(boolean on) {
        encrypting = on;
    }

    boolean isEncrypting() {
        return encrypting;
    }

    /** Pins a peer's key. */
    void acceptKey(String peer, String fingerprint) {
        submitAndPrint(
                () -> client().acceptKeys(peer, fingerprint),
                keys -> new OutputEvent.KeyAccepted(keys.peer(), keys.fingerprint()));
    }

    void createGroup(String group) {
        names.add(group);
        submitAndPrint(() -> client().createGroup(group), change -> new OutputEvent.GroupCreated(change.group()));
    }

    void createPrivateGroup(String group) {
        names.add(group);
        submitAndPrint(
                () -> client().createPrivateGroup(group), change -> new OutputEvent.GroupCreated(change.group()));
    }

    /** Applies a change to a group, and prints {@code done} if it succeeds. */
    void manage(String group, Function<ManagedGroup, CompletableFuture<?>> change, OutputEvent done) {
        submitAndPrint(() -> change.apply(client().manage(group)), _ -> done);
    }

    void setBlocked(String peer, boolean blocked) {
        submitAndPrint(
                () -> blocked ? client().block(peer) : client().unblock(peer),
                _ -> new OutputEvent.Changed(blocked ? EventType.BLOCKED : EventType.UNBLOCKED, lowerCase(peer), ""));
    }

    void joinGroup(String group) {
        names.add(group);
        submitAndPrint(() -> client().joinGroup(group), change -> new OutputEvent.Joined(change.group()));
    }

    void leaveGroup(String group) {
        submitAndPrint(() -> client().leaveGroup(group), change -> new OutputEvent.Left(change.group()));
    }

    void markRead(String what) {
        // Resolve the name first. The request is submitted under the lock that receipt handling also needs.
        Supplier<CompletableFuture<ReadMark>> request;
        if (what.indexOf('/') >= 0) {
            MessageId upTo = message(what);
            request = () -> client().markRead(upTo);
        } else {
            String conversation = conversation(what);
            request = () -> client().markRead(conversation);
        }
        submitAndPrint(request, done -> new OutputEvent.MarkedRead(done.conversation()));
    }

    /** Names are case-insensitive, and routers store them in lower case. */
    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Resolves a typed name to a conversation id. Blocks. */
    String conversation(String typed) {
        return query(client -> ConversationName.resolve(client, typed));
    }

    /** Resolves a typed message id with {@link ConversationName#resolveMessage}. Blocks. */
    MessageId message(String typed) {
        return query(client -> ConversationName.resolveMessage(client, typed));
    }

    /** Runs a query after all earlier requests have completed, so that the result reflects them. */
    <T> T query(Function<PeerLinkClient, CompletableFuture<T>> query) {
        awaitOutcomes();
        PeerLinkClient attached = client();
        return retries.repeat(() -> response(attached, query.apply(attached)));
    }

    private <T> T response(PeerLinkClient attached, CompletableFuture<T> call) {
        try {
            return ClusterWait.forResponse(attached, call, timeout);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new CliException(
                    ExitCode.UNAVAILABLE,
                    "UNAVAILABLE",
                    "no response within " + timeout.toSeconds() + " s (--timeout)",
                    "try again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.FAILED, "INTERRUPTED", "interrupted", "");
        }
    }

    private <T> void submitAndPrint(
            Supplier<? extends CompletableFuture<? extends T>> request, Function<T, OutputEvent> toEvent) {
        submitAndPrint("", request, toEvent);
    }

    /**
     * Submits a request and prints its outcome. A script waits for the outcome, so that no later request overtakes a refused one.
     *
     * @param to the recipient of a message; empty for other requests
     */
    private <T> void submitAndPrint(
            String to, Supplier<? extends CompletableFuture<? extends T>> request, Function<T, OutputEvent> toEvent) {
        int inputLine = line;
        if (!retries.isActive()) {
            submit(request, toEvent, failure -> fail(failure, inputLine, to));
            return;
        }
        // A shell that is not attached fails at once.
        client();
        try {
            retries.repeat(() -> {
                CompletableFuture<Throwable> failed = new CompletableFuture<>();
                submit(request, toEvent, failed::complete).join();
                if (failed.isDone()) {
                    throw unwrapped(failed.join());
                }
                return true;
            });
        } catch (PeerLinkException e) {
            fail(e, inputLine, to);
        }
    }

    private static RuntimeException unwrapped(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof RuntimeException known ? known : new CompletionException(cause);
    }

    /**
     * Submits a request once. It is synchronized with {@link #onReceipt}, so that a receipt cannot arrive between the submission and its
     * entry in {@code outstanding}.
     *
     * @return a future that completes once the result is printed, or the failure is passed on
     */
    private synchronized <T> CompletableFuture<Void> submit(
            Supplier<? extends CompletableFuture<? extends T>> request,
            Function<T, OutputEvent> toEvent,
            Consumer<Throwable> onFailure) {
        CompletableFuture<Void> printed = request.get().handle((value, failure) -> {
            if (failure == null) {
                retries.succeeded();
                printer.print(toEvent.apply(value));
            } else {
                onFailure.accept(failure);
            }
            return null;
        });
        Long number = requestNumber.incrementAndGet();
        outstanding.put(number, printed);
        printed.whenComplete((done, failure) -> outstanding.remove(number));
        return printed;
    }

    /** Sets the line number of the current piped command, starting at 1. */
    void atLine(int number) {
        line = number;
    }

    /** Prints a failure of the current command. The first failure determines the shell's exit code. */
    void failCommand(Throwable thrown) {
        fail(thrown, line, "");
    }

    private void fail(Throwable thrown) {
        fail(thrown, 0, "");
    }

    private void fail(Throwable thrown, int inputLine, String to) {
        Failure failure = Failure.of(thrown);
        if (firstFailure == ExitCode.OK) {
            firstFailure = failure.exitCode();
        }
        printer.print(new OutputEvent.Failed(failure, inputLine, to));
    }

    ExitCode exitCode() {
        return firstFailure;
    }

    private void onMessage(IncomingMessage message) {
        log.received(message.id());
        names.add(message.from());
        message.group().ifPresent(names::add);
        printer.print(OutputEvent.Received.of(message));
        try {
            StandardStreams.requireOutput();
        } catch (CliException e) {
            // The handler fails with it, so the message stays unconfirmed.
            firstFailure = e.exitCode();
            ended.complete(null);
            throw e;
        }
    }

    /**
     * Prints a receipt. It first waits for the requests in flight, which may be in the receipt's range, and then looks up any messages from
     * earlier sessions.
     */
    private synchronized void onReceipt(Receipt receipt) {
        receiptsShown = receiptsShown
                .thenCompose(shown -> outcomes())
                .thenCompose(settled -> new ReceiptLookup(log, client(), receipt).ours())
                .thenAccept(spanned -> ReceiptWords.of(
                                receipt, spanned, log.concerned(receipt, spanned), lastSent, printer.format())
                        .forEach(printer::print))
                .exceptionally(failure -> {
                    // Queries fail when the session ends, and that was already reported.
                    if (!closing && !ended.isDone()) {
                        fail(failure);
                    }
                    return null;
                });
    }

    private CompletableFuture<Void> outcomes() {
        return CompletableFuture.allOf(outstanding.values().toArray(new CompletableFuture<?>[0]));
    }

    /** Waits until every request has an outcome. The client's request timeout bounds the wait. */
    void awaitOutcomes() {
        outcomes().join();
    }

    private synchronized CompletableFuture<Void> receiptsShown() {
        return receiptsShown;
    }

    /** Waits for outcomes and their receipts, confirms the printed messages, and closes the client. */
    @Override
    public void close() {
        awaitOutcomes();
        receiptsShown()
                .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        PeerLinkClient current = client;
        if (current != null && !ended.isDone()) {
            current.drain(timeout);
        }
        closing = true;
        current = client;
        if (current != null) {
            current.close();
        }
    }
}
