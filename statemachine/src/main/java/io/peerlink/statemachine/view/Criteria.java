package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.NotifiedRecord;
import java.util.List;
import java.util.Set;

/**
 * What the planners report to a webhook, by push or by mail.
 *
 * @param sinceMs older messages are passed over
 * @param afterMs how long a message waits before it is due
 * @param untilRead whether a message counts until it is read, and not only until it is confirmed
 * @param threads whether all replies in followed threads count
 * @param channels those in which every message counts
 * @param held the conversations that wait for a later call
 * @param position what has been reported
 */
record Criteria(
        long sinceMs,
        long afterMs,
        boolean untilRead,
        boolean threads,
        List<ContactRecord.Channel> channels,
        Set<String> held,
        NotifiedRecord position) {}
