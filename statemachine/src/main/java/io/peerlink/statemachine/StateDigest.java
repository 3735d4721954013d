package io.peerlink.statemachine;

import com.google.protobuf.ByteString;

/**
 * SHA-256 hashes of the tables.
 *
 * @param position the last applied entry that the hashes include
 * @param all covers every row; used to compare routers and replays
 * @param content covers only user-visible data: peers, groups, messages and delivery state. It excludes the log position, sessions and
 *     stored outcomes. A rejected request therefore leaves it unchanged, and a restored cluster has the same hash as its backup until the
 *     first change
 */
public record StateDigest(LogPosition position, ByteString all, ByteString content) {}
