package io.peerlink.cli.shell;

import io.peerlink.cli.CliException;
import io.peerlink.cli.ClusterWait;
import io.peerlink.cli.CommonOptions;
import io.peerlink.cli.ConversationName;
import io.peerlink.cli.ExitCode;
import io.peerlink.cli.Failure;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.Printer;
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
 * One peer's live session in the shell: what the commands do and what comes in. Commands run on the shell's thread; outcomes,
 * messages and receipts arrive on the client's callback thread and are printed as they come.
 */
final class ShellSession implements AutoCloseable {
    private static final Duration ATTACH_PAUSE = Duration.ofMillis(200);

    private final PeerSource peers;
    private final Duration patience;
    private final Printer printer;
    private final ConnectionListener connections;
    private final SentLog log = new SentLog();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<Long, CompletableFuture<Void>> outstanding = new ConcurrentHashMap<>();
    private final AtomicLong requestNumber = new AtomicLong();
    private volatile @Nullable PeerLinkClient client;
    /** Why there is no client, if it was tried and the cause is another than a name that nobody has. */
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

    /**
     * @param patience how long an answer is waited for
     */
    ShellSession(PeerSource peers, Duration patience, Printer printer, ConnectionListener connections) {
        this.peers = peers;
        this.patience = patience;
        this.printer = printer;
        this.connections = connections;
    }

    /**
     * Attaches if this machine has a key for the name. That the routers do not know it is no failure: REGISTER may come next. While the
     * cluster is down, this method returns after a moment and the attach continues in the background.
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
     * What a person does to become somebody here; empty if that is so, or nothing helps.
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

    /** Registers the name (again, if it is ours already) and attaches. */
    void register(String name) {
        firstAttempt.join();
        PeerLinkClient current = attaching.isDone() ? client : client();
        if (current != null && !current.name().equals(fold(name))) {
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
        PeerLinkClient fresh;
        try {
            fresh = peers.attach(name, register, event -> {
                connections.onEvent(event);
                if (event instanceof ConnectionEvent.Refused refused) {
                    refusal.complete(refused.error());
                }
            });
        } catch (PeerLinkException e) {
            notAttached = e.code() == ErrorCode.NOT_REGISTERED ? null : e;
            throw e;
        }
        client = fresh;
        if (closing) {
            fresh.close();
            return fresh;
        }
        fresh.onReceipt(this::onReceipt);
        fresh.subscribe(this::onMessage);
        Consumer<String> lines = activity;
        if (lines != null) {
            fresh.chat().watch(List.of(), new LiveActivity(fresh.name(), lines));
        }
        names.add(fresh.name());
        // Heard of only now: a refusal of the first attach is what attach throws.
        refusal.thenAccept(this::end);
        return fresh;
    }

    private void end(PeerLinkException refusal) {
        fail(refusal);
        ended.complete(null);
    }

    /** Completes when the routers refused this session for good, after that was printed: nothing will work any more. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** The peer this shell is, once attached. */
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
        MessageStatus status = ask(client -> client.status(original));
        if (status.sender().equals(client().name()) && !id.contains("/")) {
            throw new IllegalArgumentException(
                    "the newest message, " + original + ", is your own; give an id from HISTORY");
        }
        send(status.sender(), compose(status.sender(), text).inReplyTo(original));
    }

    /** Sends a request, and blocks until its reply is printed. */
    void request(String to, String text) {
        awaitOutcomes();
        printer.print(OutputEvent.Received.of(client().request(compose(to, text), patience)));
    }

    void createQueue(String name, QueueOptions options) {
        names.add(name);
        tellWhenDone(() -> client().queue(name).create(options), done -> new OutputEvent.QueueCreated(fold(name)));
    }

    void joinQueue(String name) {
        names.add(name);
        tellWhenDone(() -> client().queue(name).join(), done -> new OutputEvent.Joined(fold(name)));
    }

    private void send(String to, OutgoingMessage message) {
        tellWhenDone(message.to(), () -> client().sendAsync(message), receipt -> {
            log.sent(receipt.id());
            lastSent = receipt.id();
            return new OutputEvent.Sent(receipt.id(), to, receipt.recipients());
        });
    }

    /** Whether what is sent from now on is end to end encrypted. */
    void encrypt(boolean on) {
        encrypting = on;
    }

    boolean isEncrypting() {
        return encrypting;
    }

    /** Takes this key of a peer for the one that counts. */
    void acceptKey(String peer, String fingerprint) {
        tellWhenDone(
                () -> client().acceptKeys(peer, fingerprint),
                keys -> new OutputEvent.KeyAccepted(keys.peer(), keys.fingerprint()));
    }

    void createGroup(String group) {
        names.add(group);
        tellWhenDone(() -> client().createGroup(group), change -> new OutputEvent.GroupCreated(change.group()));
    }

    void createPrivateGroup(String group) {
        names.add(group);
        tellWhenDone(() -> client().createPrivateGroup(group), change -> new OutputEvent.GroupCreated(change.group()));
    }

    /** Does something to a group, or to a peer in it, and tells it as {@code done}. */
    void manage(String group, Function<ManagedGroup, CompletableFuture<?>> change, OutputEvent done) {
        tellWhenDone(() -> change.apply(client().manage(group)), any -> done);
    }

    void setBlocked(String peer, boolean blocked) {
        tellWhenDone(
                () -> blocked ? client().block(peer) : client().unblock(peer),
                any -> new OutputEvent.Changed(blocked ? "Blocked" : "Unblocked", fold(peer), ""));
    }

    void joinGroup(String group) {
        names.add(group);
        tellWhenDone(() -> client().joinGroup(group), change -> new OutputEvent.Joined(change.group()));
    }

    void leaveGroup(String group) {
        tellWhenDone(() -> client().leaveGroup(group), change -> new OutputEvent.Left(change.group()));
    }

    void markRead(String what) {
        // Asked here: the request itself is made under the lock that receipts wait for.
        Supplier<CompletableFuture<ReadMark>> request;
        if (what.indexOf('/') >= 0) {
            MessageId upTo = message(what);
            request = () -> client().markRead(upTo);
        } else {
            String conversation = conversation(what);
            request = () -> client().markRead(conversation);
        }
        tellWhenDone(request, done -> new OutputEvent.MarkedRead(done.conversation()));
    }

    /** Names have no case; the routers keep them in lower case. */
    private static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** A conversation by the name that people use for it. Blocks. */
    String conversation(String typed) {
        return ask(client -> ConversationName.resolve(client, typed));
    }

    /** A message, as {@link ConversationName#resolveMessage} takes it. Blocks. */
    MessageId message(String typed) {
        return ask(client -> ConversationName.resolveMessage(client, typed));
    }

    /** Asks the cluster, after everything asked for before has its outcome, so that the answer includes it. */
    <T> T ask(Function<PeerLinkClient, CompletableFuture<T>> question) {
        awaitOutcomes();
        try {
            return ClusterWait.forResponse(client(), question.apply(client()), patience);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new CliException(
                    ExitCode.UNAVAILABLE,
                    "UNAVAILABLE",
                    "no response within " + patience.toSeconds() + " s (--timeout)",
                    "try again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.FAILED, "INTERRUPTED", "interrupted", "");
        }
    }

    private <T> void tellWhenDone(
            Supplier<? extends CompletableFuture<? extends T>> request, Function<T, OutputEvent> happening) {
        tellWhenDone("", request, happening);
    }

    /**
     * Synchronized with {@link #onReceipt}: a receipt never finds a request that is made but not noted yet.
     *
     * @param to whom a message is for; empty if it is about something else
     */
    private synchronized <T> void tellWhenDone(
            String to, Supplier<? extends CompletableFuture<? extends T>> request, Function<T, OutputEvent> happening) {
        int asked = line;
        // The printing is part of what is waited for: whoever waits for outcomes has seen their lines.
        CompletableFuture<Void> told = request.get().handle((value, failure) -> {
            if (failure == null) {
                printer.print(happening.apply(value));
            } else {
                fail(failure, asked, to);
            }
            return null;
        });
        Long number = requestNumber.incrementAndGet();
        outstanding.put(number, told);
        told.whenComplete((done, failure) -> outstanding.remove(number));
    }

    /** From now on commands are those of this line of a pipe, counted from 1. */
    void atLine(int number) {
        line = number;
    }

    /** Prints what went wrong with the command that is being read; the first failure decides the shell's exit code. */
    void failCommand(Throwable thrown) {
        fail(thrown, line, "");
    }

    private void fail(Throwable thrown) {
        fail(thrown, 0, "");
    }

    private void fail(Throwable thrown, int asked, String to) {
        Failure failure = Failure.of(thrown);
        if (firstFailure == ExitCode.OK) {
            firstFailure = failure.exitCode();
        }
        printer.print(new OutputEvent.Failed(failure, asked, to));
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
            CommonOptions.requireOutput();
        } catch (CliException e) {
            // The handler fails with it, so the message stays unconfirmed.
            firstFailure = e.exitCode();
            ended.complete(null);
            throw e;
        }
    }

    /**
     * A receipt covers a range. It waits for the outcomes of what is on its way, which may be messages of the range, and looks
     * up what an earlier session sent.
     */
    private synchronized void onReceipt(Receipt receipt) {
        receiptsShown = receiptsShown
                .thenCompose(shown -> outcomes())
                .thenCompose(settled -> new ReceiptLookup(log, client(), receipt).ours())
                .thenAccept(spanned -> ReceiptWords.of(
                                receipt, spanned, log.concerned(receipt, spanned), lastSent, printer.format())
                        .forEach(printer::print))
                .exceptionally(failure -> {
                    // A session that ends takes its questions with it; that it ends has been said.
                    if (!closing && !ended.isDone()) {
                        fail(failure);
                    }
                    return null;
                });
    }

    private CompletableFuture<Void> outcomes() {
        return CompletableFuture.allOf(outstanding.values().toArray(new CompletableFuture<?>[0]));
    }

    /** Waits until everything asked for has its outcome; each ends by itself at the client's request time-out. */
    void awaitOutcomes() {
        outcomes().join();
    }

    private synchronized CompletableFuture<Void> receiptsShown() {
        return receiptsShown;
    }

    /** Ends the session: outcomes first, the receipts that came with them, confirmations of what was shown. */
    @Override
    public void close() {
        awaitOutcomes();
        receiptsShown()
                .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        PeerLinkClient current = client;
        if (current != null && !ended.isDone()) {
            current.drain(patience);
        }
        closing = true;
        current = client;
        if (current != null) {
            current.close();
        }
    }
}
