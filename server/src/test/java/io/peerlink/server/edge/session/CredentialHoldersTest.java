package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Rejection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CredentialHoldersTest {
    private final CredentialHolders holders = new CredentialHolders();
    private final List<String> ended = new ArrayList<>();

    private CredentialHolders.Holder add(String label, Principal principal) {
        return holders.add(principal, reason -> ended.add(label + " " + reason));
    }

    private static Principal token(String peer, String hash, long expiresAtMs) {
        return new Principal(peer, 1, ByteString.copyFromUtf8(hash), "", ByteString.EMPTY, expiresAtMs, 0);
    }

    @Test
    void revokedTokenEndsOnlyItsOwnHolders() {
        add("revoked", token("alice", "abc", 0));
        add("other token", token("alice", "xyz", 0));
        add("other peer", token("bob", "abc", 0));
        add("key", Principal.ofKey("alice"));
        add("released", token("alice", "abc", 0)).release();

        holders.end(new Effect.AccessEnded("alice", ByteString.copyFromUtf8("ab"), 0, Rejection.BAD_TOKEN));

        assertThat(ended).containsExactly("revoked BAD_TOKEN");
    }

    @Test
    void rotationEndsAllButTheCallerEvenIfATransportFails() {
        holders.add(Principal.ofKey("alice"), reason -> {
            throw new IllegalStateException("call already closed");
        });
        add("caller", Principal.ofKey("alice")).attached(3);
        add("caller's poll", Principal.ofKey("alice").inSession(3));
        add("other device", Principal.ofKey("alice")).attached(4);
        add("poll", token("alice", "abc", 0));

        holders.end(Effect.AccessEnded.ofPeer("alice", 3, Rejection.WRONG_KEY));

        assertThat(ended).containsExactly("other device WRONG_KEY", "poll WRONG_KEY");
    }

    @Test
    void expiryEndsEachDueHolderOnce() {
        add("later", token("alice", "a", 201));
        add("never", token("alice", "b", 0));
        add("first", token("alice", "c", 200));
        add("second", token("alice", "c", 200));
        add("released", token("alice", "d", 100)).release();

        holders.endExpired(200);
        holders.endExpired(200);

        assertThat(ended).containsExactly("first BAD_TOKEN", "second BAD_TOKEN");
    }
}
