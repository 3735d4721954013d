package io.peerlink.client.admin;

import io.peerlink.protocol.v1.Invite;
import java.time.Instant;
import java.util.HexFormat;

/**
 * An unused invite. See {@link ClusterAdmin#invites()}.
 *
 * @param codeHash the SHA-256 of the code, in hex
 * @param name the name that the invite is restricted to; empty if it is valid for any unused name
 * @param createdAt the time at which the invite was created
 * @param expiresAt the time at which it expires
 * @param operator the operator who created it, or "loopback" if no operator key was required
 * @param unlocks true if the invite unlocks a locked name
 */
public record InviteInfo(
        String codeHash, String name, Instant createdAt, Instant expiresAt, String operator, boolean unlocks) {
    static InviteInfo of(Invite invite) {
        return new InviteInfo(
                HexFormat.of().formatHex(invite.getCodeHash().toByteArray()),
                invite.getName(),
                Instant.ofEpochMilli(invite.getCreatedAtMs()),
                Instant.ofEpochMilli(invite.getExpiresAtMs()),
                invite.getOperator(),
                invite.getUnlocks());
    }
}
