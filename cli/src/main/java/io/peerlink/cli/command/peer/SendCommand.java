package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.ResultTables;
import io.peerlink.cli.output.ScheduleViews;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.MessageStatus.RecipientStatus;
import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import io.peerlink.client.Schedules;
import io.peerlink.client.SendReceipt;
import io.peerlink.client.StreamOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink send}. */
@Command(
        name = "send",
        header = "Send a message to a peer or a group, or a job to a queue.",
        description = {
            "Prints Sent once the message is on the disks of a majority of routers. With --wait, the command also",
            "waits until every recipient has received (or read) the message. It fails if the message expires or is",
            "rejected, or if a recipient leaves the group first. For a job, it waits for a worker's confirmation.",
            "A channel has no recipients, so it refuses a message with --wait delivered or read.%n",
            "  peerlink --id alice send bob hello there",
            "  peerlink --id alice send team -f report.txt --ttl 1h --wait delivered",
            "  peerlink --id alice send bob --delay 10m stand-up starts now",
            "  peerlink --id alice send lobby --thread 17 --mention bob I agree",
            "  date | peerlink --id alice send bob -",
            "  ./answer.sh | peerlink --id bot send bob --stream",
            "  peerlink --id alice send bob --encrypt for your eyes only"
        })
public final class SendCommand implements Callable<Integer> {
    /** The values of {@code --wait}. */
    enum WaitFor {
        SENT,
        DELIVERED,
        READ
    }

    private static final long POLL_MS = 100;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final MessageOptions content = new MessageOptions();

    @Option(names = "--ttl", paramLabel = "TIME", description = "time to live of the message, for example 1h")
    private @Nullable Duration ttl;

    @Option(names = "--reply-to", paramLabel = "ID", description = "the message that this one answers, such as bob/17")
    private @Nullable String replyTo;

    @Option(names = "--no-receipts", description = "get no receipts for this message; peerlink status still works")
    private boolean noReceipts;

    @Option(
            names = "--wait",
            paramLabel = "STATE",
            description = "wait for sent (default), delivered or read; exits with 8 after --timeout")
    private WaitFor waitFor = WaitFor.SENT;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            description = "send it after this time, for example 10m; up to 365d")
    private @Nullable Duration delay;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "send it at this time, as YYYY-MM-DDThh:mm; without Z or an offset, in local time")
    private @Nullable Instant at;

    @Option(names = "--stream", description = "send standard input as it arrives, as one message that grows")
    private boolean stream;

    @Override
    public Integer call() throws Exception {
        if (noReceipts && waitFor != WaitFor.SENT) {
            throw new IllegalArgumentException("give either --wait or --no-receipts, not both");
        }
        if (delay != null && at != null) {
            throw new IllegalArgumentException("give either --delay or --at, not both");
        }
        if ((delay != null || at != null) && waitFor != WaitFor.SENT) {
            throw new IllegalArgumentException("a scheduled message cannot be awaited; omit --wait");
        }
        if (stream) {
            return stream();
        }
        OutgoingMessage message = withOptions(content.message());
        return PeerTask.run(Objects.requireNonNull(spec), content::withKeys, task -> {
            OutgoingMessage complete = replyTo == null
                    ? message
                    : message.inReplyTo(task.await(ConversationName.resolveMessage(task.client(), replyTo)));
            if (delay != null || at != null) {
                Schedules schedules = task.client().schedules();
                task.printer()
                        .print(ScheduleViews.scheduled(task.await(
                                at != null
                                        ? schedules.sendAt(complete, at)
                                        : schedules.sendAfter(complete, Objects.requireNonNull(delay)))));
                return;
            }
            report(task, task.await(task.client().sendAsync(complete)));
        });
    }

    private int stream() throws Exception {
        if (delay != null || at != null) {
            throw new IllegalArgumentException("a stream cannot be scheduled; omit --delay and --at");
        }
        content.requireStreamable();
        StreamOptions attempt = StreamOptions.defaults().withStart(Instant.now());
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            Optional<MessageId> original = replyTo == null
                    ? Optional.empty()
                    : Optional.of(task.await(ConversationName.resolveMessage(task.client(), replyTo)));
            report(task, InputStreaming.run(System.in, chunk -> {
                OutgoingMessage first = withOptions(content.firstChunk(chunk));
                return task.client()
                        .openStream(
                                original.map(first::inReplyTo).orElse(first),
                                attempt.withTimeout(task.options().timeout()));
            }));
        });
    }

    private OutgoingMessage withOptions(OutgoingMessage message) {
        OutgoingMessage bare = noReceipts ? message.withoutReceipts() : message;
        OutgoingMessage awaited = waitFor == WaitFor.SENT ? bare : bare.requiringRecipients();
        return ttl == null ? awaited : awaited.withTtl(ttl);
    }

    private void report(PeerTask task, SendReceipt receipt) throws InterruptedException {
        task.printer().print(new OutputEvent.Sent(receipt.id(), content.to(), receipt.recipients()));
        if (waitFor != WaitFor.SENT) {
            awaitRecipients(task, receipt);
        }
    }

    /** Polls the status until every recipient reaches the state. Unlike a subscription, a query cannot miss a receipt. */
    private void awaitRecipients(PeerTask task, SendReceipt receipt) throws InterruptedException {
        long deadline = System.nanoTime() + task.options().timeout().toNanos();
        Map<String, State> shown = new HashMap<>();
        while (true) {
            MessageStatus status = statusOf(task, receipt.id());
            status.recipients().forEach(recipient -> show(task, status, recipient, shown));
            // Jobs have no read state, so the confirmation ends every wait.
            WaitFor goal = status.job().isPresent() ? WaitFor.DELIVERED : waitFor;
            if (status.recipients().stream().noneMatch(recipient -> isOpen(goal, recipient.state()))) {
                requireAllReached(goal, status);
                return;
            }
            if (System.nanoTime() > deadline) {
                throw new CliException(
                        ExitCode.NOT_YET_THERE,
                        "NOT_" + waitFor,
                        "sent, but not " + reached(waitFor) + " every recipient within "
                                + task.options().timeout().toSeconds() + " s",
                        "do not resend; check it with: peerlink --id "
                                + task.client().name() + " status " + receipt.id());
            }
            Thread.sleep(POLL_MS);
        }
    }

    /** Queries the status. Any error states that the message was sent, so that the user does not send a duplicate. */
    static MessageStatus statusOf(PeerTask task, MessageId sent) throws InterruptedException {
        try {
            return task.await(task.client().status(sent));
        } catch (PeerLinkException | CliException e) {
            throw new CliException(
                    ExitCode.UNKNOWN_OUTCOME,
                    "OUTCOME_UNKNOWN",
                    "sent, but the status query failed: " + e.getMessage(),
                    "do not resend; check it with: peerlink --id "
                            + task.client().name() + " status " + sent);
        }
    }

    private static void show(PeerTask task, MessageStatus status, RecipientStatus recipient, Map<String, State> shown) {
        State before = shown.put(recipient.peer(), recipient.state());
        if (before != recipient.state() && recipient.state() != State.SENT) {
            Receipt.Kind kind = Receipt.Kind.valueOf(recipient.state().name());
            task.printer()
                    .print(new OutputEvent.StateChanged(
                            status.id(),
                            kind,
                            recipient.peer(),
                            recipient.at(),
                            "",
                            recipient.failure(),
                            status.job().isPresent()));
        }
    }

    private static boolean isOpen(WaitFor waitFor, State state) {
        return state == State.SENT || (state == State.DELIVERED && waitFor == WaitFor.READ);
    }

    /** Throws if the message will never be delivered to one of its recipients. */
    static void requireAllReached(WaitFor waitFor, MessageStatus status) {
        String without = status.recipients().stream()
                .filter(recipient -> recipient.state() == State.LEFT
                        || recipient.state() == State.EXPIRED
                        || recipient.state() == State.FAILED
                        || recipient.state() == State.CANCELLED)
                .map(recipient -> recipient.peer() + " (" + word(recipient.state())
                        + recipient
                                .failure()
                                .map(failure -> ", " + ResultTables.describe(failure))
                                .orElse("") + ")")
                .collect(Collectors.joining(", "));
        if (!without.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_YET_THERE,
                    "NOT_" + waitFor,
                    "sent, but will never be " + reached(waitFor) + " " + without,
                    "check the other recipients with: peerlink --id " + status.sender() + " status " + status.id());
        }
    }

    private static String reached(WaitFor waitFor) {
        return waitFor == WaitFor.READ ? "read by" : "delivered to";
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
