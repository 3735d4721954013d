package io.peerlink.server.edge.notification;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.state.v1.NotificationKeysRecord;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The cluster's keys for notifications. The leader creates them when they are first needed. Thread-safe. */
final class Keys {
    private final LinearizableReads reads;
    private final ContactChanges changes;
    private final RandomGenerator random;
    private final Executor work;

    /** @param random must be unpredictable */
    Keys(LinearizableReads reads, ContactChanges changes, RandomGenerator random, Executor work) {
        this.reads = reads;
        this.changes = changes;
        this.random = random;
        this.work = work;
    }

    /** Reads the applied state, so never call it on an event loop. */
    CompletableFuture<NotificationKeysRecord> get() {
        return stored().map(CompletableFuture::completedFuture)
                .orElseGet(() -> changes.offerKeys(generate())
                        .thenCompose(_ -> reads.awaitReadIndex())
                        .thenApplyAsync(_ -> stored().orElseThrow(), work));
    }

    Optional<NotificationKeysRecord> stored() {
        return reads.read(view -> view.contacts().keys());
    }

    private NotificationKeysRecord generate() {
        return WebPush.newKeyPair().setSecret(ApiTokens.newSalt(random)).build();
    }

    /** Authenticates the fields with the cluster's secret. The first field names the purpose. */
    static HashCode mac(NotificationKeysRecord keys, String... fields) {
        return Hashing.hmacSha256(keys.getSecret().toByteArray())
                .hashBytes(Signatures.fields(
                        Stream.of(fields).map(ByteString::copyFromUtf8).toArray(ByteString[]::new)));
    }
}
