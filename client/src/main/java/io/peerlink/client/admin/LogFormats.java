package io.peerlink.client.admin;

/**
 * The log formats of one router.
 *
 * @param inForce the format that the cluster writes, as far as this router has applied the log
 * @param supported the highest format that this router supports; the leader raises the format once every member supports it
 */
public record LogFormats(int inForce, int supported) {}
