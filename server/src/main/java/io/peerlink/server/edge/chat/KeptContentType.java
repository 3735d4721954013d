package io.peerlink.server.edge.chat;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.statemachine.StateView;
import io.peerlink.text.BodyCharset;

/** Chooses the content type of an edit that keeps its message's type. The router reads it, because the caller may lack the scope to. */
public final class KeptContentType {
    private KeptContentType() {}

    /** Returns the request with the type filled in. If the caller has no such message, the state machine refuses the edit. */
    public static EditMessageRequest resolve(Principal caller, StateView view, EditMessageRequest request) {
        String conversation = PeerQueries.conversation(caller.peer(), view, request.getConversation());
        return view.history(caller.peer(), conversation, request.getSequence() + 1, 1).stream()
                .flatMap(page -> page.messages().stream())
                .filter(message -> message.firstSequence() == request.getSequence()
                        && message.sender().equals(caller.peer())
                        && !message.retracted())
                .findFirst()
                .map(message -> request.toBuilder()
                        .setContentType(of(message.contentType(), request.getBody()))
                        .build())
                .orElse(request);
    }

    /** A body without a type is UTF-8 if it is valid as such, so it replaces another charset. */
    private static String of(String stored, ByteString body) {
        if (body.isValidUtf8()) {
            return BodyCharset.labelledUtf8(stored);
        }
        boolean isText = stored.isEmpty() || stored.regionMatches(true, 0, "text/", 0, "text/".length());
        if (isText && BodyCharset.decodeStrictly(stored, body.toByteArray()).isEmpty()) {
            throw new RouterException(
                    ErrorCode.BAD_CONTENT_TYPE,
                    "the body has no content type, and is not text as the message is",
                    "give its type, for example text/plain; charset=windows-1252, or application/octet-stream");
        }
        return stored;
    }
}
