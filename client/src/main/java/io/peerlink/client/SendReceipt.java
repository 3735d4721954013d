package io.peerlink.client;

import java.time.Instant;

/**
 * The result of a successful send. The message is SENT: it is on the disks of a majority of routers.
 *
 * @param id the message's id, as used in status queries, history and receipts
 * @param sentAt the time at which the leader accepted the message, with millisecond precision
 * @param recipients the number of recipients; 0 for a channel, and for a group with no other members
 */
public record SendReceipt(MessageId id, Instant sentAt, int recipients) {}
