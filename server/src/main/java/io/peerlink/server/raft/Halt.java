package io.peerlink.server.raft;

/** Stops a router that cannot continue. {@link FatalFault#halt} ends the process; for an embedded router, it returns. */
@FunctionalInterface
public interface Halt {
    void halt(FatalFault fault, String reason, Throwable cause);
}
