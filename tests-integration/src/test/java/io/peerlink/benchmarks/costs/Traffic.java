package io.peerlink.benchmarks.costs;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.LongToIntFunction;

/**
 * Generates the commands of the mesh load or the scatter load. In the mesh, each peer confirms its messages and receipts a few
 * entries after they reach its inbox. Not thread-safe.
 */
final class Traffic {
    private static final int ENTRIES_UNTIL_CONFIRMATION = 3;

    /** A sender's newest commands are still unsettled when it sends the next one. */
    private static final int UNSETTLED_COMMANDS = 2;

    private final SplittableRandom random = new SplittableRandom(1);
    private final long[] lastSequences;
    private final boolean offline;
    private final Duration ttl;
    private final Bodies bodies;
    private final int contacts;
    private final Queue<List<Command>> confirmations = new ArrayDeque<>();

    /**
     * @param contacts the number of peers to which each one writes
     * @param offline if true, the first peer writes to the others in turn, and nobody confirms
     */
    Traffic(int peers, int contacts, boolean offline, Duration ttl, Bodies bodies) {
        this.bodies = bodies;
        this.contacts = contacts;
        this.lastSequences = new long[peers];
        this.offline = offline;
        this.ttl = ttl;
    }

    /** Returns 25 bytes, like the name of a peer that signs in with a JWT. */
    private static String name(int peer) {
        return "customer-" + Long.toHexString((peer * 0x9E37_79B9_7F4A_7C15L) | Long.MIN_VALUE);
    }

    static List<Command> registration(int peer) {
        ByteString key = ByteString.copyFromUtf8("key of " + peer);
        return List.of(
                Command.newBuilder()
                        .setRegisterPeer(
                                RegisterPeer.newBuilder().setName(name(peer)).setPublicKey(key))
                        .build(),
                Command.newBuilder()
                        .setOpenSession(
                                OpenSession.newBuilder().setPeer(name(peer)).setPublicKey(key))
                        .build());
    }

    /** Returns the commands of the next entry. */
    List<Command> next(int messages) {
        List<Command> commands = new ArrayList<>();
        if (confirmations.size() >= ENTRIES_UNTIL_CONFIRMATION) {
            commands.addAll(confirmations.remove());
        }
        if (offline) {
            commands.add(send(0, messages, sequence -> 1 + (int) (sequence % contacts)));
            return commands;
        }
        int peers = lastSequences.length;
        for (int i = 0; i < messages; i++) {
            int from = random.nextInt(peers);
            commands.add(send(from, 1, sequence -> anyContactOf(from)));
        }
        return commands;
    }

    String anyConversation() {
        int from = offline ? 0 : random.nextInt(lastSequences.length);
        return Conversations.direct(name(from), name(anyContactOf(from)));
    }

    private int anyContactOf(int peer) {
        return (peer + 1 + random.nextInt(contacts)) % lastSequences.length;
    }

    /** Queues the confirmations of an entry's deliveries. */
    void delivered(List<Effect.InboxAppended> appends) {
        if (!offline) {
            confirmations.add(appends.stream()
                    .map(append -> Command.newBuilder()
                            .setAdvanceCursor(AdvanceCursor.newBuilder()
                                    .setPeer(append.peer())
                                    .setInboxSequence(append.head()))
                            .build())
                    .toList());
        }
    }

    private Command send(int from, int messages, LongToIntFunction recipient) {
        long first = lastSequences[from] + 1;
        SessionRequests.Builder requests = SessionRequests.newBuilder()
                .setPeer(name(from))
                .setIncarnation(1)
                .setFirstSequence(first)
                .setLowestUnsettled(Math.max(1, first - (long) UNSETTLED_COMMANDS * messages));
        for (long sequence = first; sequence < first + messages; sequence++) {
            SendMessage.Builder message = SendMessage.newBuilder()
                    .setTo(name(recipient.applyAsInt(sequence)))
                    .setContentType("text/plain")
                    .setTtlMs(ttl.toMillis())
                    .addBodies(bodies.next());
            requests.addRequests(Request.newBuilder().setSendMessage(message).addChecksums((int) sequence));
        }
        lastSequences[from] += messages;
        return Command.newBuilder().setSessionRequests(requests).build();
    }
}
