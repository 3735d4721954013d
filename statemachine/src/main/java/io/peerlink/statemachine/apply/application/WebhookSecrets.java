package io.peerlink.statemachine.apply.application;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.WebhookCommand;
import io.peerlink.state.v1.WebhookRecord;
import io.peerlink.state.v1.WebhookRecord.TimedSecret;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Tokens;
import io.peerlink.statemachine.state.Webhooks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Replaces a webhook's secret. A caller that lost the response cannot know which secret is current, so several replaced ones stay valid. */
final class WebhookSecrets {
    /** The time that an endpoint has to install a new secret, and for which an idempotency key is kept. */
    private static final long OVERLAP_MS = Duration.ofHours(24).toMillis();

    private static final int KEPT_MAX = 10;

    private final EntryState state;
    private final WebhookCommand command;

    WebhookSecrets(EntryState state, WebhookCommand command) {
        this.state = state;
        this.command = command;
    }

    /** Returns the secret that an earlier command with the same idempotency key created. */
    Optional<ByteString> ofRepeat(WebhookRecord webhook) {
        return webhook.getKeyedSecretsList().stream()
                .filter(keyed -> isValid(keyed) && keyed.getIdempotencyKey().equals(command.getIdempotencyKey()))
                .map(TimedSecret::getSecret)
                .findFirst();
    }

    /** @param before null for a new webhook */
    WebhookRecord.Builder replace(@Nullable WebhookRecord before, ByteString secret) {
        WebhookRecord.Builder webhook =
                (before == null ? WebhookRecord.newBuilder() : before.toBuilder()).setSecret(secret);
        long untilMs = state.clockMs() + OVERLAP_MS;
        if (!state.entry().reached(Formats.VERSION_0_6)) {
            return before == null
                    ? webhook
                    : webhook.setPreviousSecret(before.getSecret()).setPreviousUntilMs(untilMs);
        }
        if (before != null) {
            TimedSecret.Builder replaced =
                    TimedSecret.newBuilder().setSecret(before.getSecret()).setUntilMs(untilMs);
            webhook.clearPreviousSecret()
                    .clearPreviousUntilMs()
                    .clearReplacedSecrets()
                    .addAllReplacedSecrets(prepend(replaced, Webhooks.replacedSecrets(before)));
        }
        if (!command.getIdempotencyKey().isEmpty()) {
            List<TimedSecret> keyed = prepend(
                    TimedSecret.newBuilder()
                            .setSecret(secret)
                            .setUntilMs(untilMs)
                            .setIdempotencyKey(command.getIdempotencyKey()),
                    webhook.getKeyedSecretsList());
            webhook.clearKeyedSecrets().addAllKeyedSecrets(keyed);
        }
        Caller caller = command.getCaller();
        return webhook.setSecretBy(caller.getPeer())
                .clearSecretTokens()
                .addAllSecretTokens(state.tokens().ancestors(caller.getPeer(), caller.getToken()))
                .addSecretTokens(Tokens.id(caller.getToken()));
    }

    /** A full list keeps its oldest secret, because that is the one that the endpoint has after a series of failed rotations. */
    private List<TimedSecret> prepend(TimedSecret.Builder newest, List<TimedSecret> older) {
        List<TimedSecret> kept = new ArrayList<>(List.of(newest.build()));
        older.stream().filter(this::isValid).forEach(kept::add);
        if (kept.size() > KEPT_MAX) {
            kept.remove(kept.size() - 2);
        }
        return kept;
    }

    private boolean isValid(TimedSecret secret) {
        return state.clockMs() < secret.getUntilMs();
    }
}
