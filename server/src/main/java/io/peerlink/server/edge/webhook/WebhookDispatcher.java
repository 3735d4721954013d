package io.peerlink.server.edge.webhook;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.WebhookInfo;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.timer.OnDemandPoll;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.WebhookView.Webhook;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts all webhooks while this router leads. Its memory holds only hints of where to look. What remains to be posted follows from the replicated state, so a new leader starts by examining every
 * webhook. One thread does all the work, and never waits for an endpoint. Thread-safe.
 */
public final class WebhookDispatcher implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(WebhookDispatcher.class);
    private static final long POLL_MS = 100;
    /** About 10 MiB. If more inboxes grow between two polls, the issuers' webhooks scan for them. */
    private static final int GROWN_MAX = 100_000;

    private static final int SCAN_PAGE = 2_000;
    private static final int TESTS_MAX = 100;
    private static final Duration TEST_TIMEOUT_MAX = Duration.ofSeconds(5);

    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "webhook"));
    /** Runs after any task of the webhook thread, and then for as long as a webhook has work or belongs to an issuer. */
    private final OnDemandPoll polls = new OnDemandPoll(executor, POLL_MS, this::pollWhileNeeded);

    private final ServerConfig.Webhooks config;
    private final WebhookSender sender;
    private final LinearizableReads reads;
    private final LongSupplier clockMs;
    private final Steps steps;
    private final PostRunner runner;
    /** Only the webhook thread changes it. */
    private final ConcurrentNavigableMap<String, ActiveWebhook> webhooks = new ConcurrentSkipListMap<>();

    private final Set<String> grown = ConcurrentHashMap.newKeySet();
    private final Set<String> woken = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean overflowed = new AtomicBoolean();
    /** The webhooks that have tasks. One that has started a task moves to the end, so that all get a share of the budget. */
    private final Set<ActiveWebhook> busy = new LinkedHashSet<>();

    private final Set<String> testing = new HashSet<>();
    private volatile List<ActiveWebhook> ofIssuers = List.of();
    private volatile boolean leading;
    private boolean loaded;

    public WebhookDispatcher(
            ServerConfig.Webhooks config,
            WebhookSender sender,
            LinearizableReads reads,
            CommandBatcher batcher,
            LongSupplier clockMs) {
        this.config = config;
        this.sender = sender;
        this.reads = reads;
        this.clockMs = clockMs;
        this.steps = new Steps(reads, batcher, sender.transport());
        this.runner = new PostRunner(
                steps,
                sender,
                reads,
                this::execute,
                clockMs,
                config.timeout(),
                webhook -> leading
                        && webhook.equals(webhooks.get(webhook.settings().owner())));
    }

    public void setLeading(boolean leads) {
        leading = leads;
        execute(() -> {
            loaded = false;
            webhooks.clear();
            busy.clear();
            ofIssuers = List.of();
        });
    }

    /** Runs on the apply thread, so it only hands off work. */
    public void onApplied(List<Effect> effects) {
        if (!leading) {
            return;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.WebhookChanged changed -> execute(() -> refresh(changed.owner()));
                case Effect.InboxAppended appended when !webhooks.isEmpty() -> examine(appended.peer());
                case Effect.Mentioned mentioned when !webhooks.isEmpty() -> examine(mentioned.peer());
                case Effect.ThreadsChanged changed when !webhooks.isEmpty() -> examine(changed.peer());
                default -> {}
            }
        }
    }

    private void examine(String peer) {
        if (webhooks.containsKey(peer) && woken.add(peer)) {
            execute(() -> wake(peer));
        }
        if (ofIssuers.isEmpty()) {
            return;
        }
        if (grown.size() < GROWN_MAX) {
            grown.add(peer);
        } else {
            overflowed.set(true);
        }
    }

    private void wake(String peer) {
        woken.remove(peer);
        ActiveWebhook webhook = webhooks.get(peer);
        if (webhook != null) {
            webhook.add(peer, clockMs.getAsLong() + webhook.settings().notifyAfterMs());
            busy.add(webhook);
            runner.run(webhook);
        }
    }

    private void refresh(String owner) {
        polls.wake();
        if (loaded) {
            replace(owner, reads.read(view -> view.webhooks().webhook(owner)).orElse(null));
        }
    }

    private void replace(String owner, @Nullable Webhook settings) {
        ActiveWebhook webhook = webhooks.get(owner);
        if (webhook != null
                && settings != null
                && settings.generation() == webhook.settings().generation()) {
            if (!settings.equals(webhook.settings())) {
                webhook.update(settings);
                busy.add(webhook);
            }
            return;
        }
        busy.remove(webhooks.remove(owner));
        if (settings != null) {
            ActiveWebhook added = new ActiveWebhook(settings);
            webhooks.put(owner, added);
            busy.add(added);
        }
        if (owner.startsWith(WebhookView.ISSUER_PREFIX)) {
            ofIssuers = List.copyOf(webhooks.subMap(WebhookView.ISSUER_PREFIX, WebhookView.ISSUER_PREFIX + '~')
                    .values());
        }
    }

    private void load() {
        if (leading && !loaded) {
            reads.read(view -> view.webhooks().all()).forEach(settings -> replace(settings.owner(), settings));
            loaded = true;
        }
    }

    private boolean pollWhileNeeded() {
        guarded(this::poll);
        return (leading && !loaded) || !busy.isEmpty() || !ofIssuers.isEmpty();
    }

    private void poll() {
        load();
        if (overflowed.getAndSet(false)) {
            ofIssuers.forEach(ActiveWebhook::requestScan);
        }
        List.copyOf(grown).forEach(this::routeToIssuer);
        for (ActiveWebhook webhook : ofIssuers) {
            webhook.scan(after -> reads.read(
                    view -> view.webhooks().usersWithBacklog(webhook.settings().issuer(), after, SCAN_PAGE)));
            busy.add(webhook);
        }
        for (ActiveWebhook webhook : List.copyOf(busy)) {
            if (runner.run(webhook) || !webhook.hasWork()) {
                busy.remove(webhook);
            }
            if (webhook.hasWork()) {
                busy.add(webhook);
            }
        }
    }

    private void routeToIssuer(String peer) {
        grown.remove(peer);
        if (ofIssuers.stream().noneMatch(webhook -> webhook.has(peer))) {
            String issuer = reads.read(view -> view.webhooks().issuerOf(peer));
            ActiveWebhook webhook = webhooks.get(WebhookView.ISSUER_PREFIX + issuer);
            if (webhook != null) {
                webhook.add(peer, clockMs.getAsLong() + webhook.settings().notifyAfterMs());
            }
        }
    }

    DestinationPolicy policy() {
        return sender.policy();
    }

    /** Returns true if a webhook for this owner would exceed the limit. Requests in flight are not counted. */
    boolean isFull(String owner) {
        return !webhooks.containsKey(owner) && webhooks.size() >= config.max();
    }

    /** Returns the webhooks after an owner; none on a follower. */
    public CompletableFuture<List<WebhookInfo>> list(String afterOwner, int max) {
        return CompletableFuture.supplyAsync(
                () -> {
                    load();
                    return webhooks.tailMap(afterOwner, false).values().stream()
                            .limit(max)
                            .map(this::info)
                            .toList();
                },
                executor);
    }

    /** Returns the posts that a webhook gave up since its endpoint last accepted one of their kind. */
    public long rejections(String owner) {
        ActiveWebhook webhook = webhooks.get(owner);
        return webhook == null ? 0 : webhook.rejections().count();
    }

    CompletableFuture<WebhookInfo> get(String owner) {
        return CompletableFuture.supplyAsync(() -> info(current(owner)), executor);
    }

    private WebhookInfo info(ActiveWebhook webhook) {
        return webhook.info(
                clockMs.getAsLong(),
                peer -> reads.read(view -> view.inboxState(peer))
                        .map(inbox -> inbox.head() - inbox.cursor())
                        .orElse(0L));
    }

    private ActiveWebhook current(String owner) {
        load();
        refresh(owner);
        ActiveWebhook webhook = webhooks.get(owner);
        if (webhook == null) {
            throw new RouterException(
                    leading ? ErrorMapper.error(Rejection.UNKNOWN_WEBHOOK) : ErrorMapper.notLeader(Optional.empty()));
        }
        return webhook;
    }

    /** Posts a test event. A success resumes the webhook and ends its backoff. */
    CompletableFuture<PostResult> test(String owner) {
        return CompletableFuture.supplyAsync(() -> current(owner), executor).thenComposeAsync(this::test, executor);
    }

    private CompletableFuture<PostResult> test(ActiveWebhook webhook) {
        Webhook settings = webhook.settings();
        if (testing.size() >= TESTS_MAX || !testing.add(settings.owner())) {
            throw new RouterException(ErrorCode.OVERLOADED, "another test is in flight", "retry when it has ended");
        }
        Post post = Post.of(UUID.randomUUID().toString(), "{\"type\":\"test\"}", List.of());
        return sender.send(settings, post, Collections.min(List.of(config.timeout(), TEST_TIMEOUT_MAX)))
                .thenComposeAsync(
                        result -> {
                            testing.remove(settings.owner());
                            if (!result.succeeded()) {
                                return CompletableFuture.completedFuture(result);
                            }
                            webhook.record(result, true, clockMs.getAsLong());
                            webhook.endBackoff();
                            return settings.paused()
                                    ? steps.resume(settings).thenApply(done -> result)
                                    : CompletableFuture.completedFuture(result);
                        },
                        executor);
    }

    private void execute(Runnable task) {
        try {
            executor.execute(() -> {
                guarded(task);
                polls.wake();
            });
        } catch (RejectedExecutionException e) {
            LOGGER.debug("closed");
        }
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (LogUnavailableException e) {
            LOGGER.debug("the state is closed", e);
        } catch (RuntimeException e) {
            LOGGER.error("a webhook step failed and will be retried", e);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
