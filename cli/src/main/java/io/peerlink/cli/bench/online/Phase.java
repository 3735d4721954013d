package io.peerlink.cli.bench.online;

import java.util.Locale;

/** The parts of a run, in order. */
enum Phase {
    ATTACH,
    /** Load whose delays are not reported. */
    WARMUP,
    IDLE,
    LOAD,
    FAULT,
    /** No new sends, until all messages have arrived and all users are attached. */
    SETTLE;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
