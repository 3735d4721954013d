package io.peerlink.server.raft;

import java.time.Duration;

/**
 * After which silence followers stand for election.
 *
 * @param min the shortest; twice the time between heartbeats
 * @param max the longest
 */
public record ElectionTimeouts(Duration min, Duration max) {}
