package io.peerlink.client.admin;

import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.Optional;

/** The credential of an administrative call: a key, a token or neither. */
record OperatorCredential(Optional<Identity> key, Optional<OperatorToken> token) {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    static OperatorCredential of(Optional<Identity> key) {
        return new OperatorCredential(key, Optional.empty());
    }

    static OperatorCredential of(OperatorToken token) {
        return new OperatorCredential(Optional.empty(), Optional.of(token));
    }

    /** Returns a stub that authenticates its next call. With a key, this blocks to get a challenge over the channel. */
    <S extends AbstractStub<S>> S applyTo(S stub, Channel channel, Duration timeout) {
        if (key.isPresent()) {
            return stub.withInterceptors(OperatorProofs.challenged(key.get(), channel, timeout));
        }
        return token.isEmpty() ? stub : withBearer(stub, token.get().secret());
    }

    static <S extends AbstractStub<S>> S withBearer(S stub, String secret) {
        Metadata headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + secret);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
