package io.peerlink.client;

/**
 * Why a recipient or a queue gave up on a message.
 *
 * @param reason text from the recipient or worker, at most 500 bytes
 * @param attempts how many attempts were made
 */
public record Failure(String reason, int attempts) {}
