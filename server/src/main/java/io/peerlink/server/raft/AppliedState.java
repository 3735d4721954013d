package io.peerlink.server.raft;

import io.peerlink.statemachine.Formats;
import java.util.OptionalLong;

/**
 * Facts about a router's last applied entry. Unlike a read of the state, getting them never waits for a checkpoint installation.
 *
 * @param epoch empty while the state may still have the epoch of a backup
 * @param clockMs the cluster clock
 */
public record AppliedState(long index, OptionalLong epoch, int clusterFormat, long clockMs) {
    /** The value until the state is open. */
    public static final AppliedState NONE = new AppliedState(-1, OptionalLong.empty(), Formats.BASELINE, 0);
}
