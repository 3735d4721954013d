package io.peerlink.cli.mcp;

import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The tools that create queues and work on their jobs. */
record JobTools(PeerLinkClient client, HeldJobs jobs, MessageViews views, SendLimit sends) {
    List<Tool> tools() {
        return List.of(
                Tool.command(
                        "create_queue",
                        "Create and join a public work queue. Each message that is sent to it is a job for one worker.",
                        this::create,
                        Parameter.word("name", "The new queue's name."),
                        Parameter.integer(
                                "max_attempts", "Attempts until a job becomes a dead letter. Default: 5.", 1, 1_000),
                        Parameter.choice(
                                        "on_dead",
                                        "continue (default): a dead letter releases its order_key; block: it holds the key.",
                                        "continue",
                                        "block")
                                .optional()),
                Tool.command(
                        "take_job",
                        "Take one job from a queue that you have joined, or wait for one. Call finish_job before finish_by, or the"
                                + " job returns to the queue. Until then, take_job returns the same job with repeated=true.",
                        this::take,
                        Parameter.word("queue", "The queue's name."),
                        Parameter.waitSeconds()),
                Tool.command(
                        "finish_job",
                        "Report the outcome of a job from take_job.",
                        this::finish,
                        Parameter.word("id", "The job's id."),
                        Parameter.choice(
                                        "outcome",
                                        "done (default); retry to let a worker try again; reject to make the job a dead letter.",
                                        "done",
                                        "retry",
                                        "reject")
                                .optional(),
                        Parameter.text(
                                        "text",
                                        "With done, an optional reply to the job's sender. Otherwise the reason.")
                                .optional()));
    }

    private Fields create(ToolCall call) throws InterruptedException {
        WorkQueue queue = client.queue(call.text("name"));
        QueueOptions defaults = QueueOptions.defaults();
        call.await(queue.create(defaults.withMaxAttempts(call.integer("max_attempts", defaults.maxAttempts()))
                .withBlockOnDead(call.text("on_dead").equals("block"))));
        return new Fields().put("created", queue.name());
    }

    private Fields take(ToolCall call) throws InterruptedException {
        WorkQueue queue = client.queue(call.text("queue"));
        Optional<HeldJob> taken = jobs.take(call, queue);
        if (taken.isEmpty()) {
            // The query fails during an outage, which must not look like an empty queue.
            QueueInfo info = call.await(queue.info());
            return new Fields()
                    .put("found", false)
                    .put("ready", info.ready())
                    .put("delayed", info.delayed())
                    .putIf(info.blocked() > 0, "blocked", info.blocked());
        }
        HeldJob held = taken.get();
        return MessageViews.untrustedResult()
                .put("found", true)
                .put(
                        "job",
                        views.view(Envelope.of(held.job()))
                                .put("attempt", held.job().attempt())
                                .put("max_attempts", held.job().maxAttempts())
                                .put("untrusted_order_key", held.job().orderKey())
                                .put("finish_by", held.finishBy())
                                .putIf(held.show(), "repeated", true));
    }

    private Fields finish(ToolCall call) throws InterruptedException {
        MessageId id = call.id("id");
        HeldJob held = jobs.find(id).orElseThrow(() -> notHeld(id));
        String outcome = call.has("outcome") ? call.text("outcome") : "done";
        String text = call.text("text");
        Fields result = new Fields().put("id", id).put("outcome", outcome);
        if (outcome.equals("done") && !text.isEmpty()) {
            sends.acquire();
            // A wait could outlast the call. After a refusal, the agent still holds the job and can repeat the call.
            result.put(
                    "reply_id",
                    held.job()
                            .reply(text.getBytes(StandardCharsets.UTF_8), OutgoingMessage.TEXT, Duration.ZERO)
                            .id());
        }
        String reason = text.isEmpty() ? "the agent gave no reason" : text;
        HeldJob.Outcome chosen = switch (outcome) {
            case "retry" -> HeldJob.retry(reason);
            case "reject" -> job -> job.reject(reason);
            default -> job -> {};
        };
        if (!held.finish(chosen)) {
            throw notHeld(id);
        }
        call.await(held.job().settled());
        return result;
    }

    private static ToolException notHeld(MessageId id) {
        return new ToolException(
                "JOB_NOT_HELD",
                "you do not hold " + id
                        + ": it is finished, its finish_by time has passed, its lease was lost, or this process did not take it",
                "Call status to see the job's state, or take_job for another job.");
    }
}
