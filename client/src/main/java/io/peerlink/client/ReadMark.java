package io.peerlink.client;

import java.time.Instant;

/**
 * The result of marking a conversation as read. The senders of the messages receive READ receipts.
 *
 * @param conversation the conversation's id
 * @param at the time of the mark, by the leader's clock
 */
public record ReadMark(String conversation, Instant at) {}
