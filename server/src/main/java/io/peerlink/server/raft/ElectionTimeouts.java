package io.peerlink.server.raft;

import java.time.Duration;

/**
 * The range of silence after which a follower starts an election.
 *
 * @param min the shortest timeout, which is twice the heartbeat interval
 * @param max the longest timeout
 */
public record ElectionTimeouts(Duration min, Duration max) {}
