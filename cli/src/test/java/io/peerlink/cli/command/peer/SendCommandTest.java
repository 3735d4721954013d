package io.peerlink.cli.command.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.peerlink.cli.command.peer.SendCommand.WaitFor;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.MessageStatus.RecipientStatus;
import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SendCommandTest {
    @Test
    void waitFailsIfARecipientCanNeverReceiveTheMessage() {
        MessageStatus status = status(State.DELIVERED, State.EXPIRED, State.LEFT);

        Failure delivered = Failure.of(catchThrowable(() -> SendCommand.requireAllReached(WaitFor.DELIVERED, status)));
        Failure read = Failure.of(catchThrowable(() -> SendCommand.requireAllReached(WaitFor.READ, status)));

        assertThat(delivered.exitCode()).isEqualTo(ExitCode.NOT_YET_THERE);
        assertThat(delivered.code()).isEqualTo("NOT_DELIVERED");
        assertThat(delivered.message()).endsWith("delivered to peer1 (expired), peer2 (left)");
        assertThat(read.message()).endsWith("read by peer1 (expired), peer2 (left)");
        assertThat(delivered.hint()).endsWith("peerlink --id alice status team/1");
        assertThat(read.code()).isEqualTo("NOT_READ");
    }

    @Test
    void waitSucceedsIfAllRecipientsReceivedTheMessage() {
        assertThatCode(() -> SendCommand.requireAllReached(WaitFor.DELIVERED, status(State.DELIVERED, State.READ)))
                .doesNotThrowAnyException();
    }

    @Test
    void failedStatusQueryAdvisesAgainstResending() {
        PeerLinkClient client = (PeerLinkClient) Proxy.newProxyInstance(
                PeerLinkClient.class.getClassLoader(),
                new Class<?>[] {PeerLinkClient.class},
                (proxy, method, given) -> method.getName().equals("name")
                        ? "alice"
                        : CompletableFuture.failedFuture(
                                new PeerLinkException(ErrorCode.UNAVAILABLE, "no leader", "Try again later.", true)));
        PeerTask task = new PeerTask(new CommonOptions(), client, new CompletableFuture<>());

        Failure failure = Failure.of(catchThrowable(() -> SendCommand.statusOf(task, MessageId.parse("alice~bob/7"))));

        assertThat(failure.exitCode()).isEqualTo(ExitCode.UNKNOWN_OUTCOME);
        assertThat(failure.message()).isEqualTo("sent, but the status query failed: no leader");
        assertThat(failure.hint()).endsWith("peerlink --id alice status alice~bob/7");
    }

    private static MessageStatus status(State... states) {
        List<RecipientStatus> recipients = new java.util.ArrayList<>();
        for (State state : states) {
            recipients.add(new RecipientStatus(
                    "peer" + recipients.size(), state, Instant.EPOCH, Optional.empty(), Optional.empty()));
        }
        return new MessageStatus(
                new MessageId("team", 1),
                "alice",
                new MessageStatus.LogPlace(1, 2),
                Instant.EPOCH,
                Instant.EPOCH,
                recipients,
                Optional.empty(),
                false);
    }
}
