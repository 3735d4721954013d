package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.connect.History;
import io.peerlink.cli.output.HistoryTables;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.Timeline;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink history}. */
@Command(name = "history", header = "Show the latest messages of a conversation, oldest first.")
public final class HistoryCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "PEER|GROUP|ID",
            description = "a name, '#GROUP', a pair such as alice~bob, or one message, such as bob/17")
    private String name = "";

    @Option(names = "--before", paramLabel = "SEQUENCE", description = "only messages below this sequence")
    private long before;

    @Option(names = "--after", paramLabel = "SEQUENCE", description = "the oldest messages above this sequence")
    private @Nullable Long after;

    @Option(
            names = "--thread",
            paramLabel = "SEQUENCE|none",
            description = "only the replies to this message, or only the messages that are not replies")
    private @Nullable String thread;

    @Option(names = "--mentions", description = "only the messages that mention you or reply to your messages")
    private boolean mentions;

    @Option(
            names = "--details",
            description =
                    "count the recipients of your messages by state; plain lines also get edit times and reactions")
    private boolean details;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            defaultValue = "20",
            description = "at most N messages (default: ${DEFAULT-VALUE})")
    private int limit;

    @Override
    public Integer call() throws Exception {
        if (name.contains("/") && (after != null || before != 0)) {
            throw new IllegalArgumentException("a message id takes neither --after nor --before");
        }
        if (thread != null && !thread.matches("none|[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException("--thread takes the sequence of a message, or none: " + thread);
        }
        if (thread != null && mentions) {
            throw new IllegalArgumentException("give either --thread or --mentions, not both");
        }
        if (name.contains("/") && (thread != null || mentions)) {
            throw new IllegalArgumentException("a message id takes neither --thread nor --mentions");
        }
        if (before < 0) {
            throw new IllegalArgumentException("--before must not be negative: " + before);
        }
        return PeerTask.run(
                Objects.requireNonNull(spec),
                PeerTask.opening(true),
                task -> task.printer()
                        .print(HistoryTables.messages(read(task), task.printer().format(), details)));
    }

    private List<HistoryMessage> read(PeerTask task) throws InterruptedException {
        if (name.contains("/")) {
            MessageId id = ConversationName.exactMessage(name);
            return List.of(task.await(timeline(task, id.conversation()).message(id.sequence())));
        }
        String conversation = task.await(ConversationName.resolve(task.client(), name));
        if (after != null) {
            return task.await(History.after(timeline(task, conversation), after, limit)).stream()
                    .filter(message -> before == 0 || message.id().sequence() < before)
                    .toList();
        }
        return task.await(History.latest(timeline(task, conversation), before, limit))
                .messages();
    }

    private Timeline timeline(PeerTask task, String conversation) {
        Timeline timeline = filtered(task.client().chat().timeline(conversation));
        return details ? timeline.withStates() : timeline;
    }

    private Timeline filtered(Timeline timeline) {
        if (thread == null) {
            return mentions ? timeline.mentioningMe() : timeline;
        }
        return thread.equals("none") ? timeline.withoutReplies() : timeline.thread(Long.parseLong(thread));
    }
}
