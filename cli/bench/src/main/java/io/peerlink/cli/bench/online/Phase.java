package io.peerlink.cli.bench.online;

import java.util.Locale;

/** The parts of a run, in order. */
enum Phase {
    ATTACH,
    /** The users create and join their groups. */
    GROUPS,
    /** Load whose delays are not reported. */
    WARMUP,
    IDLE,
    LOAD,
    FAULT,
    /** No new sends, until all messages have arrived and all users are attached. */
    SETTLE,
    /** From the send of the announcement until the last member has it. */
    ANNOUNCE,
    /** Until a message sent after that has arrived, behind the members' confirmations. */
    CONFIRM;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
