package io.peerlink.server.raft;

/** Forwards halts until shutdown begins. Later faults are ignored, because the shutdown itself causes them. Thread-safe. */
public final class OrderlyHalt implements Halt {
    private final Halt halt;
    private volatile boolean stopping;

    public OrderlyHalt(Halt halt) {
        this.halt = halt;
    }

    /** Ignores all further faults. */
    public void stop() {
        stopping = true;
    }

    @Override
    public void halt(FatalFault fault, String reason, Throwable cause) {
        if (!stopping) {
            halt.halt(fault, reason, cause);
        }
    }
}
