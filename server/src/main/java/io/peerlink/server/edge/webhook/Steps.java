package io.peerlink.server.edge.webhook;

import io.peerlink.protocol.v1.Failure;
import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.server.edge.inbox.NextEntry;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.WebhookMapper;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.WebhookView.Webhook;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Derives a webhook's next step from the replicated state, and logs the results. Only for the webhook thread. */
final class Steps {
    /** The inbox entries that are searched for a message without a body. */
    private static final int LOOK_AHEAD = 200;

    private final LinearizableReads reads;
    private final CommandBatcher batcher;
    private final WebhookTransport transport;

    Steps(LinearizableReads reads, CommandBatcher batcher, WebhookTransport transport) {
        this.reads = reads;
        this.batcher = batcher;
        this.transport = transport;
    }

    Step next(Webhook webhook, PeerTask task, long nowMs) {
        return reads.read(view ->
                webhook.notifies() ? notification(view, webhook, task.peer(), nowMs) : delivery(view, webhook, task));
    }

    private Step delivery(StateView view, Webhook webhook, PeerTask task) {
        NextEntry entry = NextEntry.of(view, task.peer()).orElse(null);
        if (entry == null) {
            return new Step.Idle();
        }
        List<InboxItem> items = entry.items().stream()
                .filter(item -> !task.hasPosted(entry.sequence(), part(item)))
                .limit(2)
                .toList();
        if (items.isEmpty()) {
            return new Step.Skip(() -> confirm(webhook, entry.sequence()));
        }
        InboxItem item = items.get(0);
        long sequence = entry.sequence();
        boolean isLast = items.size() == 1;
        Post post = Post.of(
                view.epoch() + " " + task.peer() + " " + sequence + " " + part(item),
                transport.itemJson(task.peer(), item),
                item.getMessage().getHeadersList());
        // The step must not keep the message's body in memory a second time.
        boolean isMessage = item.hasMessage();
        long part = part(item);
        return new Step.Send(post, kind(item), !isMessage && holdsMessage(view, task.peer()), result -> {
            if (!result.succeeded() && isMessage) {
                Failure failure = Failure.newBuilder()
                        .setReason("the webhook responded with " + result.error())
                        .setAttempts(task.attempts())
                        .build();
                return outcome(Outcome.Executed.class)
                        .submit(batcher, webhook.owner(), WebhookMapper.reject(webhook, sequence, failure));
            }
            task.posted(sequence, part);
            return isLast ? confirm(webhook, sequence) : CompletableFuture.completedFuture(null);
        });
    }

    private static Rejections.Kind kind(InboxItem item) {
        return switch (item.getKindCase()) {
            case MESSAGE -> Rejections.Kind.MESSAGE;
            case RECEIPT -> Rejections.Kind.RECEIPT;
            default -> Rejections.Kind.NOTICE;
        };
    }

    private static boolean holdsMessage(StateView view, String peer) {
        return view.inboxState(peer).filter(inbox -> inbox.waitingBytes() > 0).isPresent()
                || view.pending(peer, Optional.empty(), 1, LOOK_AHEAD).count() > 0;
    }

    /** Orders the items of one inbox entry. */
    private static long part(InboxItem item) {
        return item.getReceipt().getUpToSequence();
    }

    private CompletableFuture<?> confirm(Webhook webhook, long sequence) {
        return outcome(Outcome.CursorAdvanced.class)
                .submit(batcher, webhook.owner(), WebhookMapper.confirm(webhook, sequence));
    }

    private Step notification(StateView view, Webhook webhook, String peer, long nowMs) {
        if (!webhook.issuer().isEmpty() && !view.webhooks().issuerOf(peer).equals(webhook.issuer())) {
            return new Step.Idle();
        }
        WebhookView.NotifyStep step = view.webhooks().nextNotification(webhook, peer, nowMs);
        if (step instanceof WebhookView.NotifyStep.Wait wait) {
            return new Step.Wait(wait.untilMs());
        }
        if (!(step instanceof WebhookView.NotifyStep.Report report)) {
            return new Step.Idle();
        }
        Supplier<CompletableFuture<?>> log = () -> outcome(Outcome.Done.class)
                .submit(batcher, webhook.owner(), WebhookMapper.notified(webhook, peer, report));
        return report.messages()
                .<Step>map(messages -> new Step.Send(
                        Post.of(
                                view.epoch() + " " + webhook.owner() + " " + peer + " " + messages.conversation() + " "
                                        + messages.firstSequence(),
                                transport.unconfirmedJson(peer, messages),
                                List.of()),
                        Rejections.Kind.NOTIFICATION,
                        false,
                        result -> log.get()))
                .orElseGet(() -> new Step.Skip(log));
    }

    CompletableFuture<?> pause(Webhook webhook) {
        return outcome(Outcome.Done.class).submit(batcher, webhook.owner(), WebhookMapper.pause(webhook));
    }

    CompletableFuture<?> resume(Webhook webhook) {
        return outcome(Outcome.Done.class).submit(batcher, webhook.owner(), WebhookMapper.resume(webhook));
    }

    private static <T extends Outcome> CommandFuture<T> outcome(Class<T> expected) {
        return new CommandFuture<>(expected, ErrorMapper::error, "the request is safe to repeat");
    }
}
