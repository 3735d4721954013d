package io.peerlink.client;

/**
 * The reactions to a message with one key.
 *
 * @param key text that a peer chose, such as an emoji
 * @param count the number of peers that reacted with it
 * @param mine true if this peer is among them
 */
public record Reaction(String key, int count, boolean mine) {}
