package io.peerlink.integration.torture.history;

/** The type of a record. Only append constants, because the files store ordinals. 0 marks an unwritten record. */
public enum Kind {
    /** End of a file. */
    NOTHING,
    /**
     * A request is about to be made. {@code number} identifies it within the peer's session. For a send that may expire during the run,
     * {@code extra} is its TTL in nanoseconds.
     */
    INVOKE,
    /** The request was accepted. For a send, {@code place} is its sequence in the conversation. */
    OK,
    /** The request was definitely refused, with the error {@code code}. */
    FAIL,
    /** The request's outcome is unknown. */
    UNKNOWN,
    /** The application received a message. {@code other/extra/number} identifies the send. */
    PRESENT,
    /** The application is about to confirm inbox sequence {@code number}. */
    ACK,
    /** A receipt arrived: {@code code} is its kind, {@code other} the recipient, and {@code place..number} the range. */
    RECEIPT,
    /**
     * A session attached: {@code code} is 1 if it registered the name, {@code other} is the router, {@code extra} the term, and {@code
     * hash} the incarnation.
     */
    ATTACHED,
    /** The client began to connect. */
    CONNECTING,
    /** A message found in a conversation's stored history after the run. */
    STORED,
    /** All the peer's requests are settled, and its cursor is at the head. */
    QUIET,
    /** A router's state after the run: {@code other} the router, {@code hash} the digest, {@code number} its index. */
    DIGEST,
    /** A fault was injected: {@code code} is its index in the catalogue. */
    FAULT,
    /** The fault's effect was observed. */
    VERIFIED,
    /** The fault was healed. */
    HEAL,
    /** A client process was killed, so its outstanding requests never get an outcome. */
    CLIENT_GONE,
    /**
     * A router had exited by the end of the run: {@code other} is the router, and {@code code} its exit status. {@code extra} is 1 if the
     * current fault may halt this router.
     */
    ENDED,
    /**
     * Router {@code other} served the peer: {@code code} is the {@link Protocol}, and {@code extra} is 1 if the router is a follower.
     * Routers count from 1, and 0 is one that a fault added. It applies until the peer's next such record. A peer without one uses gRPC.
     */
    ROUTE,
    /** The response to a repeat of the accepted send {@code number}: {@code place} is its sequence, or 0 if it was refused. */
    REPEATED,
    /** The routers acknowledged job {@code place}. {@link JobEvents} encodes all kinds about jobs. */
    JOB_SENT,
    /** Worker {@code other} started attempt {@code number}; {@code code} is the result that it will report. */
    JOB_STARTED,
    /** An attempt has ended. The fields are those of JOB_STARTED, and {@code extra} says whether the routers accepted its result. */
    JOB_SETTLED,
    /** The producer got a receipt: {@code code} is its kind, and {@code other} the worker that it names. */
    JOB_RECEIPT,
    /** An attempt in a job's final status. It lasted from {@code hash} to {@code extra}, in cluster milliseconds. */
    JOB_ATTEMPT,
    /**
     * A job's final status: {@code code} is its state, {@code number} its attempts, {@code hash} the time at which it ended, and {@code
     * extra} the end of its TTL.
     */
    JOB_STATUS,
    /** The routers no longer have the status of job {@code place}. */
    JOB_TRIMMED,
    /** The routers keep finished messages for {@code extra} nanoseconds. Without this record, they keep them for the whole run. */
    RETENTION,
    /**
     * Message {@code number} is about to be scheduled with a delay of {@code extra} nanoseconds.
     * {@link OutboxEvents} encodes the kinds about schedules, cancellations and erasures.
     */
    SCHEDULE_INVOKED,
    /** The routers accepted message {@code number} as schedule {@code extra}, which is due at {@code hash} in cluster milliseconds. */
    SCHEDULE_ACCEPTED,
    /** The sender learned that schedule {@code extra} has ended: {@code code} is the result, and {@code place} the message's sequence. */
    SCHEDULE_ENDED,
    /** Recipient {@code other} received message {@code number}, which was sent at {@code hash} in cluster milliseconds. */
    OUTBOX_RECEIVED,
    /** A router reported the state {@code code} of a message for recipient {@code other}. {@code extra} is the source of the report. */
    OUTBOX_STATE,
    /** The routers accepted the erasure of peer {@code number}, which must reach the state {@code code}. */
    ERASURE_ACCEPTED,
    /** After the run, the erasure of peer {@code number} has the state {@code code}, and {@code extra} of its bodies are still readable. */
    ERASURE_RESULT,
    /** The routers accepted message {@code number} for the webhook as sequence {@code place}. {@link WebhookEvents} encodes these kinds. */
    WEBHOOK_SENT,
    /** The endpoint is about to answer a post of that message with the status {@code code}. {@code hash} identifies the post. */
    WEBHOOK_POSTED,
    /** The sender got a receipt for sequence {@code place}, which implies that the endpoint responded with {@code code}. */
    WEBHOOK_RECEIPT,
    /** A router acknowledged the read probe's message with the sequence {@code place}. */
    PROBE_SENT,
    /** Reader {@code number} is about to query the read probe's history. */
    PROBE_QUERIED,
    /** Router {@code other} showed reader {@code number} a history that ends at the sequence {@code place}. */
    PROBE_ANSWERED,
    /** The harness began a run. Unless RUN_FINISHED follows, it aborted the run. */
    RUN_BEGAN,
    /** The harness has recorded the final state of everything. */
    RUN_FINISHED,
    /** All faults were healed {@code number} seconds ago, but {@code other} peers still have not reached the end of their inbox. */
    UNSETTLED,
    /** Router {@code other} gave the answer {@code code} to {@code /readyz}. {@link ReadinessEvents} encodes this kind and the next. */
    READINESS,
    /** Router {@code other} answered a query, which needs a read barrier. */
    BARRIER_PASSED,
    /** A router refused to read or to confirm the inbox, with the error {@code code}. */
    INBOX_REFUSED,
    /** User {@code other} is a member of the managed group. {@link GoverningEvents} encodes this kind and the next ten. */
    USER_JOINED,
    /** The user is owed no message that is acknowledged from now on. */
    USER_LEAVING,
    /** The back end is about to suspend or restore the user. */
    SUSPENSION_INVOKED,
    /** The back end has made its last attempt of that change. */
    SUSPENSION_ENDED,
    /** The user is about to make request {@code number}. */
    USER_INVOKED,
    /** Router {@code place} gave that request the answer {@code code}. */
    USER_ANSWERED,
    /** Peer {@code other} is about to send message {@code number} to the managed group. */
    MANAGED_INVOKED,
    /** The routers acknowledged that message as sequence {@code place}. */
    MANAGED_SENT,
    /** Peer {@code other} received that message. */
    MANAGED_RECEIVED,
    /** The back end found that message in the history after the run. */
    MANAGED_STORED,
    /** A status, receipt or member list of the managed group named peer {@code other}. */
    MANAGED_LISTED,
    /** After the run, the followed room {@code other} has the content {@code hash} at sequence {@code place}. Its settings are at 0. */
    ROOM_STORED,
    /** The follower's copy of that room has that content. */
    ROOM_COPIED,
    /** Watcher {@code other} is about to watch the channel from its start. {@link ChannelEvents} encodes this kind and the next five. */
    CHANNEL_WATCHED,
    /** The routers acknowledged a message to the channel with the content {@code hash} as sequence {@code place}. */
    CHANNEL_SENT,
    /** Watcher {@code other} got that message. */
    CHANNEL_SEEN,
    /** The watcher was told that the messages {@code place..number} are no longer stored. */
    CHANNEL_MISSED,
    /** The channel's history had that message after the run. */
    CHANNEL_STORED,
    /** After the run, the channel was trimmed up to {@code place}. */
    CHANNEL_TRIMMED;

    @SuppressWarnings("EnumOrdinal") // the constants are append only
    int number() {
        return ordinal();
    }
}
