package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ChatEvents;
import io.peerlink.client.Chat;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink mute}. */
@Command(
        name = "mute",
        header = "Stop the notifications of webhooks for a conversation.",
        description = {"Messages are still delivered, and count as unread."})
public final class MuteCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PEER|GROUP", description = "a name, '#GROUP', or a pair such as alice~bob")
    private String name = "";

    @Option(names = "--for", paramLabel = "TIME", description = "end the mute after this time, such as 8h")
    private @Nullable Duration length;

    @Option(names = "--until", paramLabel = "TIME", description = "end the mute at this time, as YYYY-MM-DDThh:mm")
    private @Nullable Instant until;

    @Option(
            names = "--except",
            paramLabel = "mentions",
            description = "still notify of mentions, and of replies in the threads of your messages")
    private @Nullable Exemption except;

    /** The values of {@code --except}. */
    enum Exemption {
        MENTIONS
    }

    @Override
    public Integer call() throws Exception {
        if (length != null && until != null) {
            throw new IllegalArgumentException("give either --for or --until");
        }
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Optional<Instant> end = Optional.ofNullable(length == null ? until : now.plus(length));
        if (end.isPresent() && !end.get().isAfter(now)) {
            throw new IllegalArgumentException("the mute must end in the future");
        }
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            String conversation = ConversationName.unresolved(name);
            Chat chat = task.client().chat();
            if (except == null) {
                task.await(end.isPresent() ? chat.mute(conversation, end.get()) : chat.mute(conversation));
            } else {
                task.await(
                        end.isPresent()
                                ? chat.muteExceptMentions(conversation, end.get())
                                : chat.muteExceptMentions(conversation));
            }
            task.printer().print(ChatEvents.muted(conversation, end, except != null));
        });
    }
}
