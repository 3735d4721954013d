package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.List;

/** What became of one command, told to whoever proposed it. Immutable. */
public sealed interface Outcome {
    /**
     * @param created false when the name was registered with the same key before
     */
    record Registered(boolean created) implements Outcome {}

    /**
     * @param incarnation issued, or the resumed one
     * @param lastSequence highest client sequence that has an outcome; 0 for a new incarnation
     * @param cursor the peer's confirmed inbox sequence
     * @param head the peer's newest inbox sequence
     */
    record SessionOpened(long incarnation, long lastSequence, long cursor, long head, long epoch) implements Outcome {}

    /** The incarnation is forgotten (also when it was unknown). */
    record SessionClosed() implements Outcome {}

    /**
     * @param runs results of the requests, consecutive and in sequence order
     */
    record Settled(List<RequestRun> runs) implements Outcome {
        public Settled {
            runs = List.copyOf(runs);
        }

        /** Only those of requests after this client sequence. */
        public Settled after(long sequence) {
            return new Settled(
                    runs.stream().filter(run -> run.firstSequence() > sequence).toList());
        }
    }

    /**
     * @param cursor the peer's confirmed inbox sequence now; not lower than before. If it is below what was asked for, ask again.
     */
    record CursorAdvanced(long cursor) implements Outcome {
        /**
         * The most entries that one command confirms. Confirming a backlog of weeks at once would delay all other commands
         * and might exhaust the heap.
         */
        public static final int ENTRIES_MAX = 10_000;

        /** So many it confirms whatever others confirm in the same log entry. */
        public static final int ENTRIES_SURE = 200;
    }

    /**
     * @param workLeft true when the bound on rows stopped the tick before everything due was done
     */
    record Ticked(boolean workLeft) implements Outcome {}

    /** A hash was compared; what came of it is an effect on each router, as each has its own. */
    record Compared() implements Outcome {}

    /**
     * What changes who may act as whom was carried out: a key, an invite.
     *
     * @param atMs cluster time
     */
    record AccessChanged(long atMs) implements Outcome {}

    /**
     * A token was created, on its own or with a new peer.
     *
     * @param firstSalt for a repeated registration, the salt of the token that the first one created; otherwise empty
     */
    record TokenCreated(StateView.TokenView token, ByteString firstSalt) implements Outcome {
        public TokenCreated(StateView.TokenView token) {
            this(token, ByteString.EMPTY);
        }
    }

    /** @param done false if rows remain to be deleted, so that the command must be repeated */
    record NameFreed(boolean done) implements Outcome {}

    /** The result of a request without a session. */
    record Executed(RequestResult result) implements Outcome {}

    /** The cluster format was raised, or had been raised before. */
    record FormatRaised() implements Outcome {}

    /**
     * The jobs that a lease holds.
     *
     * @param exists false if no job was available, so that the lease id is still unused
     * @param afterTimeout whether the lease holds one job whose previous lease timed out
     */
    record Leased(
            boolean exists, List<LeasedRange> jobs, long endsAtMs, long leaseMs, int maxAttempts, boolean afterTimeout)
            implements Outcome {}

    /** Consecutive jobs with the same attempt number. */
    record LeasedRange(long first, long last, int attempt) {}

    record LeaseExtended(long endsAtMs) implements Outcome {}

    /**
     * @param lost the jobs whose result does not count
     */
    record JobsSettled(List<Long> lost) implements Outcome {}

    /**
     * @param nextSequence where to continue; 0 if no dead letter is left in the range
     */
    record DeadLettersChanged(long count, long nextSequence) implements Outcome {}

    /** The whole command was refused. */
    record Refused(Rejection rejection) implements Outcome {}

    /**
     * Results of {@code count} consecutive requests of a session.
     *
     * @param firstSequence client sequence of the first
     */
    record RequestRun(long firstSequence, int count, RequestResult result) {}

    /** The result of a request; in a run of several, the sequences in it belong to the first and rise by one. */
    sealed interface RequestResult {
        /**
         * Accepted messages.
         *
         * @param conversation conversation id
         * @param firstMessageSequence sequence in the conversation of the first message of the run
         * @param sentAtMs cluster time
         * @param recipients how many recipients each of them has
         */
        record Sent(String conversation, long firstMessageSequence, long sentAtMs, int recipients)
                implements RequestResult {}

        /**
         * Any other request that was carried out. Runs of these have count 1.
         *
         * @param subject the group, or the conversation of a read mark
         */
        record Done(String subject, long atMs) implements RequestResult {}

        record Refused(Rejection rejection) implements RequestResult {}
    }
}
