package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ChatEvents;
import io.peerlink.cli.output.HistoryTables;
import io.peerlink.client.Timeline;
import io.peerlink.client.TimelinePage;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink changes}. */
@Command(
        name = "changes",
        header = "Show the messages that were edited, retracted, reacted to or replied to.",
        description = {"The last line has the revision for the next call. Without --since, only that line is printed."})
public final class ChangesCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PEER|GROUP", description = "a name, '#GROUP', or a pair such as alice~bob")
    private String name = "";

    @Option(names = "--since", paramLabel = "REVISION", description = "from the previous call")
    private @Nullable String since;

    @Override
    public Integer call() throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), PeerTask.opening(true), task -> {
            String conversation = task.await(ConversationName.resolve(task.client(), name));
            Timeline timeline = task.client().chat().timeline(conversation);
            TimelinePage last = since == null ? task.await(timeline.after(0, 1)) : printChanges(task, timeline, since);
            task.printer().print(ChatEvents.revision(last));
        });
    }

    /** Returns the last page. */
    private static TimelinePage printChanges(PeerTask task, Timeline timeline, String since)
            throws InterruptedException {
        String revision = since;
        TimelinePage page;
        do {
            page = task.await(timeline.changes(revision, 0));
            task.printer()
                    .print(HistoryTables.messages(
                            page.messages(), task.printer().format(), true));
            revision = page.revision();
        } while (page.more());
        return page;
    }
}
