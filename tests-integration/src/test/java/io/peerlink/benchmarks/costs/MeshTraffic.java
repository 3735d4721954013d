package io.peerlink.benchmarks.costs;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.statemachine.Effect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Generates the commands that online peers cause by writing to each other at random. Each peer confirms its messages and receipts a few
 * entries after they reach its inbox. Not thread-safe.
 */
final class MeshTraffic {
    private static final int ENTRIES_UNTIL_CONFIRMATION = 3;

    /** A sender's newest requests are still unsettled when it sends the next one. */
    private static final int UNSETTLED_REQUESTS = 2;

    private final SplittableRandom random = new SplittableRandom(1);
    private final long[] lastSequences;
    private final boolean offline;
    private final Duration ttl;
    private final ByteString body;
    private final Queue<List<Command>> confirmations = new ArrayDeque<>();

    /** @param offline if true, the first peer sends every message and nobody confirms */
    MeshTraffic(int peers, boolean offline, Duration ttl, int bodyBytes) {
        this.body = ByteString.copyFrom(new byte[bodyBytes]);
        this.lastSequences = new long[peers];
        this.offline = offline;
        this.ttl = ttl;
    }

    private static String name(int peer) {
        return "peer-" + peer;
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
        int peers = lastSequences.length;
        for (int i = 0; i < messages; i++) {
            int from = offline ? 0 : random.nextInt(peers);
            commands.add(send(from, (from + 1 + random.nextInt(peers - 1)) % peers));
        }
        return commands;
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

    private Command send(int from, int to) {
        long sequence = ++lastSequences[from];
        SendMessage.Builder message = SendMessage.newBuilder()
                .setTo(name(to))
                .setContentType("text/plain")
                .setTtlMs(ttl.toMillis())
                .addBodies(body);
        return Command.newBuilder()
                .setSessionRequests(SessionRequests.newBuilder()
                        .setPeer(name(from))
                        .setIncarnation(1)
                        .setFirstSequence(sequence)
                        .setLowestUnsettled(Math.max(1, sequence - UNSETTLED_REQUESTS))
                        .addRequests(
                                Request.newBuilder().setSendMessage(message).addChecksums((int) sequence)))
                .build();
    }
}
