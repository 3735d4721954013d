package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.EndDelivery;
import io.peerlink.log.v1.Request;
import io.peerlink.protocol.v1.Failure;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.StateView;
import java.nio.charset.StandardCharsets;

/** Translates the reasons for which messages and jobs fail. */
public final class FailureMapper {
    private static final int REASON_BYTES_MAX = 500;

    private FailureMapper() {}

    /** Sanitizes and truncates a reason. It is often an exception message or program output, so it is never refused. */
    static String reason(String text) {
        StringBuilder reason = new StringBuilder();
        int bytes = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            String character = Character.isISOControl(text.charAt(at)) ? " " : Character.toString(text.codePointAt(at));
            bytes += character.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > REASON_BYTES_MAX) {
                break;
            }
            reason.append(character);
        }
        return reason.toString().strip();
    }

    static Request.Builder reject(Principal caller, long inboxSequence, Failure failure) {
        return reject(
                inboxSequence,
                failure.toBuilder()
                        .setReason(caller.unchecked(failure.getReason()))
                        .build());
    }

    static Request.Builder reject(long inboxSequence, Failure failure) {
        return Request.newBuilder()
                .setEndDelivery(EndDelivery.newBuilder()
                        .setInboxSequence(inboxSequence)
                        .setFailed(true)
                        .setReason(reason(failure.getReason()))
                        .setAttempts(Math.max(1, failure.getAttempts())));
    }

    public static Failure failure(StateView.FailureView view) {
        return Failure.newBuilder()
                .setReason(view.reason())
                .setAttempts(view.attempts())
                .build();
    }
}
