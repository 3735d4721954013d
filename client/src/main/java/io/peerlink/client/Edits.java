package io.peerlink.client;

import com.google.protobuf.ByteString;
import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.EditMessageResponse;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Edits messages, without revealing the new body of a sealed one to the routers that would refuse it. */
record Edits(SessionClient client, Queries queries) {
    /** @param keepType whether the message keeps its type; {@code contentType} then serves only routers that cannot keep it */
    CompletableFuture<Optional<Instant>> edit(MessageId id, byte[] body, String contentType, boolean keepType) {
        return edit(id, body, contentType, keepType, 0).thenApply(edited -> ViewMapper.time(edited.getEditedAtMs()));
    }

    /** @param version 0 for none */
    CompletableFuture<EditMessageResponse> edit(
            MessageId id, byte[] body, String contentType, boolean keepType, long version) {
        // The limits are those of a send. An edit has no recipient, so any valid name serves.
        Optional<PeerLinkException> invalid = client.validate(OutgoingMessage.bytes(client.name(), body, contentType));
        if (invalid.isPresent()) {
            return CompletableFuture.failedFuture(invalid.get());
        }
        EditMessageRequest request = EditMessageRequest.newBuilder()
                .setConversation(id.conversation())
                .setSequence(id.sequence())
                .setBody(ByteString.copyFrom(body))
                .setContentType(contentType)
                .setKeepContentType(keepType)
                .setVersion(version)
                .build();
        return requirePlain(id).thenCompose(plain -> queries.call(Rpc.EDIT_MESSAGE, request));
    }

    private CompletableFuture<Void> requirePlain(MessageId id) {
        return new Timeline(id.conversation(), false, queries, Opener.none())
                .message(id.sequence())
                .thenAccept(message -> {
                    // A retracted message no longer shows whether it was sealed.
                    if (message.isRetracted() || message.encryption() != Encryption.NONE) {
                        throw new PeerLinkException(
                                ErrorCode.NOT_EDITABLE,
                                id + (message.isRetracted() ? " was retracted" : " is sealed"),
                                "Send a new message.",
                                false);
                    }
                })
                .exceptionallyCompose(failure -> isSendOnly(failure)
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Returns true for a token that can neither read the history nor seal. */
    private boolean isSendOnly(Throwable failure) {
        return !client.canSeal()
                && failure.getCause() instanceof PeerLinkException error
                && error.code() == ErrorCode.NOT_PERMITTED;
    }
}
