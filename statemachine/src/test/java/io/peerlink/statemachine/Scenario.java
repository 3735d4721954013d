package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Trim;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.StateView.ReceiptView;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A state machine for scripted tests, with a manual clock and a request sequence for each peer. See {@link ScenarioExtension}. */
final class Scenario implements AutoCloseable {
    static final long TTL_MS = 1_000;
    static final long RETENTION_MS = 10_000;

    StateMachine machine;
    private final Path directory;
    long timeMs = 100;
    /** The log format of subsequent entries. */
    int format = Formats.NEWEST;

    /** The issuers' rules in subsequent entries. */
    List<IssuerRules> issuers = List.of();

    private long index;
    private final Map<String, Long> nextSequence = new TreeMap<>();

    Scenario(Path directory) {
        this.directory = directory;
        this.machine = StateMachine.open(directory.resolve("live"), null);
    }

    StateView view() {
        return machine.view();
    }

    Path liveDirectory() {
        return directory.resolve("live");
    }

    /** Replaces the state machine with one that is restored from a checkpoint, and so has empty caches. */
    void restart() {
        Checkpoint checkpoint = machine.checkpoint(directory.resolve("checkpoints"), view().applied());
        machine.close();
        machine = StateMachine.open(liveDirectory(), checkpoint);
    }

    /** Advances the clock by one millisecond, and applies one entry. */
    ApplyResult apply(Command... commands) {
        timeMs++;
        return machine.apply(
                new LogPosition(1, index++),
                Batch.newBuilder()
                        .setFormat(format)
                        .setTimeMs(timeMs)
                        .addAllIssuers(issuers)
                        .addAllCommands(List.of(commands))
                        .build());
    }

    Outcome one(Command command) {
        return apply(command).outcomes().get(0);
    }

    /** Registers peers and opens incarnation 1 of each. */
    Scenario peers(String... names) {
        for (String name : names) {
            apply(Commands.register(name, Commands.key(name)), Commands.open(name, Commands.key(name), 0));
            nextSequence.put(name, 1L);
        }
        return this;
    }

    /** Like {@link #peers}, for users of a JWT issuer. */
    Scenario users(String issuer, String... names) {
        for (String name : names) {
            apply(BackEndCommands.register(issuer, name), BackEndCommands.open(issuer, name));
        }
        return this;
    }

    /** Returns a command with the peer's next requests. */
    Command next(String peer, Request... requests) {
        long first = nextSequence.getOrDefault(peer, 1L);
        nextSequence.put(
                peer,
                first
                        + Stream.of(requests)
                                .mapToInt(request -> Math.max(1, request.getChecksumsCount()))
                                .sum());
        return Commands.requests(peer, 1, first, 0, List.of(requests));
    }

    /** Applies the peer's next requests in one entry, and returns one result per request. */
    List<RequestResult> execute(String peer, Request... requests) {
        return results(one(next(peer, requests)));
    }

    RequestResult executeOne(String peer, Request request) {
        return execute(peer, request).get(0);
    }

    static List<RequestResult> results(Outcome outcome) {
        List<RequestResult> results = new ArrayList<>();
        for (Outcome.RequestRun run : ((Outcome.Settled) outcome).runs()) {
            for (int i = 0; i < run.count(); i++) {
                results.add(
                        run.result() instanceof RequestResult.Sent sent
                                ? new RequestResult.Sent(
                                        sent.conversation(),
                                        sent.firstMessageSequence() + i,
                                        sent.sentAtMs(),
                                        sent.recipients())
                                : run.result());
            }
        }
        return results;
    }

    static RequestResult refused(Rejection rejection) {
        return new RequestResult.Refused(rejection);
    }

    /** Confirms the peer's whole inbox. */
    void confirmAll(String peer) {
        apply(Commands.advance(peer, view().inboxState(peer).orElseThrow().head()));
    }

    /** Returns the number of rows in each table. */
    Map<ColumnFamily, Integer> rows() {
        return stored(snapshot -> {
            Map<ColumnFamily, Integer> rows = new EnumMap<>(ColumnFamily.class);
            for (ColumnFamily family : ColumnFamily.values()) {
                rows.put(family, 0);
                snapshot.scanRaw(family, new byte[0], (key, value) -> {
                    rows.merge(family, 1, Integer::sum);
                    return true;
                });
            }
            return rows;
        });
    }

    /** Returns the tables in which a key or a value contains the text. */
    List<ColumnFamily> tablesWith(String text) {
        return stored(rows -> {
            List<ColumnFamily> found = new ArrayList<>();
            for (ColumnFamily family : ColumnFamily.values()) {
                rows.scanRaw(family, new byte[0], (key, value) -> {
                    String row = new String(key, StandardCharsets.ISO_8859_1)
                            + new String(value, StandardCharsets.ISO_8859_1);
                    return !(row.contains(text) && found.add(family));
                });
            }
            return found;
        });
    }

    /** Runs a query on the raw tables, using a copy restored from a checkpoint. */
    <T> T stored(Function<ReadSnapshot, T> query) {
        Checkpoint checkpoint = machine.checkpoint(directory.resolve("checkpoints"), view().applied());
        Path copy = directory.resolve("copy");
        CheckpointFiles.recreate(copy);
        checkpoint.restoreTo(copy);
        try (RocksStore store = RocksStore.open(copy);
                ReadSnapshot snapshot = store.snapshot()) {
            return query.apply(snapshot);
        }
    }

    /** Applies a tick, and then trims as far as the leader would. */
    void tick() {
        apply(Commands.tick(RETENTION_MS, Long.MAX_VALUE / 2, 1_000));
        sweep(RETENTION_MS);
    }

    /** Runs one pass that deletes old messages, and one that prunes their delivery state. The clock does not advance. */
    void sweep(long retentionMs) {
        long cutoffMs = view().clockMs() - retentionMs;
        for (int pass = 0; pass < 2; pass++) {
            pass(from -> view().trims().history(from, cutoffMs, 500));
        }
    }

    /** Applies the plans of a whole pass, and returns their commands. The clock does not advance. */
    List<Trim> pass(Function<ByteString, TrimView.Plan> planner) {
        List<Trim> applied = new ArrayList<>();
        TrimView.Plan plan = new TrimView.Plan(Optional.empty(), ByteString.EMPTY, false);
        while (!plan.finished()) {
            plan = planner.apply(plan.next());
            plan.command().ifPresent(trim -> {
                timeMs--;
                assertThat(one(Commands.trim(trim))).isEqualTo(new Outcome.Trimmed(true));
                applied.add(trim);
            });
        }
        return applied;
    }

    /** Applies small ticks until no work is due. They delete no history. */
    void drain() {
        int ticks = 1;
        while (one(Commands.tick(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, 300)).equals(new Outcome.Ticked(true))) {
            assertThat(++ticks).isLessThan(1_000);
        }
    }

    void tickAfter(long ms) {
        timeMs += ms;
        tick();
    }

    List<InboxEntry> inbox(String peer) {
        return view().readInbox(peer, 0, InboxFilter.ALL, 1_000, 1_000_000).entries();
    }

    /** Splits message runs into one entry per message. */
    static List<InboxEntry> single(List<InboxEntry> entries) {
        return entries.stream().flatMap(Scenario::single).toList();
    }

    private static Stream<InboxEntry> single(InboxEntry entry) {
        if (!(entry instanceof InboxEntry.MessagesEntry run)) {
            return Stream.of(entry);
        }
        MessagesView messages = run.messages();
        return IntStream.range(0, run.length())
                .mapToObj(offset -> new InboxEntry.MessagesEntry(
                        run.inboxSequence() + offset,
                        new MessagesView(
                                messages.conversation(),
                                messages.firstSequence() + offset,
                                messages.sender(),
                                messages.sentAtMs(),
                                messages.expiresAtMs(),
                                messages.contentType(),
                                messages.bodies().subList(offset, offset + 1))));
    }

    List<String> bodies(String peer) {
        return inbox(peer).stream()
                .filter(InboxEntry.MessagesEntry.class::isInstance)
                .flatMap(entry -> ((InboxEntry.MessagesEntry) entry).messages().bodies().stream())
                .map(ByteString::toStringUtf8)
                .toList();
    }

    /** Returns the unconfirmed receipts as {@code STATE peer conversation from..upTo}. */
    List<String> receipts(String peer) {
        return inbox(peer).stream()
                .filter(InboxEntry.ReceiptEntry.class::isInstance)
                .map(entry -> text(((InboxEntry.ReceiptEntry) entry).receipt()))
                .toList();
    }

    List<StateView.Notice> notices(String peer) {
        return inbox(peer).stream()
                .filter(InboxEntry.NoticeEntry.class::isInstance)
                .map(entry -> ((InboxEntry.NoticeEntry) entry).notice())
                .toList();
    }

    /** Returns the bodies in the viewer's history, with {@code (retracted)} in front of the body of a retracted message. */
    List<String> history(String viewer, String conversation) {
        return view().history(viewer, conversation, 0, 10_000).orElseThrow().messages().stream()
                .map(message -> (message.retracted() ? "(retracted)" : "")
                        + message.bodies().get(0).toStringUtf8())
                .toList();
    }

    /** Returns the state of a message for a recipient, as its sender sees it. */
    RecipientState state(String sender, String conversation, long sequence, String recipient) {
        return view().status(sender, conversation, sequence, false, "", 100).orElseThrow().recipients().stream()
                .filter(view -> view.peer().equals(recipient))
                .findFirst()
                .orElseThrow()
                .state();
    }

    @Override
    public void close() {
        machine.close();
    }

    private static String text(ReceiptView receipt) {
        return receipt.state() + " " + receipt.peer() + " " + receipt.conversation() + " " + receipt.fromSequence()
                + ".." + receipt.upToSequence();
    }
}
