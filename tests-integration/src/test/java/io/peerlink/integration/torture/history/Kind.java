package io.peerlink.integration.torture.history;

/** What a record says. Append only: the number is in the files, and 0 means that nothing was written. */
public enum Kind {
    /** End of a file. */
    NOTHING,
    /**
     * A request is about to be made: {@code number} names it within (peer, life). A send that may expire within the run has in
     * {@code extra} the nanoseconds until then.
     */
    INVOKE,
    /** It was accepted; for a send {@code place} is its sequence in the conversation. */
    OK,
    /** It was definitely refused; {@code code} says why. */
    FAIL,
    /** It may or may not have happened. */
    UNKNOWN,
    /** A message was given to the application: {@code other/extra/number} is its sender's name for it. */
    PRESENT,
    /** The application is about to confirm inbox sequence {@code number}. */
    ACK,
    /** A receipt came: {@code code} its kind, {@code other} the recipient, {@code place..number} the messages. */
    RECEIPT,
    /**
     * A session began: {@code code} 1 if it registered the name, {@code other} the router, {@code extra} the term, {@code hash}
     * the incarnation.
     */
    ATTACHED,
    /** The search for a leader began. */
    CONNECTING,
    /** A message found in a conversation's stored history after the run. */
    STORED,
    /** Everything of this peer is settled and its cursor is at the head. */
    QUIET,
    /** A router's state after the run: {@code other} the router, {@code hash} the digest, {@code number} its index. */
    DIGEST,
    /** A fault was injected: {@code code} its place in the catalogue. */
    FAULT,
    /** The fault really happened. */
    VERIFIED,
    /** It was healed. */
    HEAL,
    /** A client process was killed: what it had outstanding will never have an outcome. */
    CLIENT_GONE,
    /** A router did not run any more at the end of the run: {@code other} the router, {@code code} its exit status. */
    ENDED,
    /**
     * A router served the peer on its web port: {@code code} is the {@link Protocol}, and {@code extra} is 1 if the router is a
     * follower. It applies until the peer's next such record. A peer without one uses gRPC.
     */
    ROUTE,
    /** The response to a repeat of the accepted send {@code number}: {@code place} is its sequence, or 0 if it was refused. */
    REPEATED,
    /** The routers acknowledged job {@code place}. {@link JobEvents} encodes this kind and the following ones. */
    JOB_SENT,
    /** Worker {@code other} started attempt {@code number}; {@code code} is the result that it will report. */
    JOB_STARTED,
    /** The same attempt has ended; {@code extra} says whether its result counted. */
    JOB_SETTLED,
    /** The producer got a receipt: {@code code} is its kind, and {@code other} the worker that it names. */
    JOB_RECEIPT,
    /** An attempt in a job's final status. It lasted from {@code hash} to {@code extra}, in cluster milliseconds. */
    JOB_ATTEMPT,
    /** A job's final state {@code code} after {@code number} attempts, reached at {@code hash}; its TTL ends at {@code extra}. */
    JOB_STATUS;

    @SuppressWarnings("EnumOrdinal") // what the number is for is said above
    int number() {
        return ordinal();
    }
}
