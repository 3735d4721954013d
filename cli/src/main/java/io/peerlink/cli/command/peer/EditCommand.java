package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ChatEvents;
import io.peerlink.client.Chat;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink edit}. */
@Command(
        name = "edit",
        header = "Replace the body of a message that you sent.",
        description = {"Recipients keep their states. Jobs and sealed messages cannot be edited."})
public final class EditCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ID", description = "a message id, such as bob/17 or team/5")
    private String id = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "TEXT",
            description = "the new text; - reads standard input")
    private List<String> words = new ArrayList<>();

    @Option(names = "--content-type", paramLabel = "TYPE", description = "the new type (default: the message's type)")
    private @Nullable String contentType;

    @Override
    public Integer call() throws Exception {
        MessageId message = ConversationName.exactMessage(id);
        OutgoingMessage content = words.equals(List.of("-"))
                ? MessageBody.ofBytes(message.conversation(), System.in.readAllBytes(), "standard input", contentType)
                : MessageBody.ofArguments(message.conversation(), String.join(" ", words), contentType);
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            task.await(edit(task.client().chat(), message, content));
            task.printer().print(ChatEvents.edited(message));
        });
    }

    private CompletableFuture<?> edit(Chat chat, MessageId message, OutgoingMessage content) {
        if (contentType != null) {
            return chat.edit(message, content.body(), content.contentType());
        }
        if (content.contentType().equals(OutgoingMessage.TEXT)) {
            return chat.edit(message, new String(content.body(), StandardCharsets.UTF_8));
        }
        // A text type cannot describe binary input.
        return chat.edit(message, content.body())
                .exceptionallyCompose(failure -> failure.getCause() instanceof PeerLinkException refusal
                                && refusal.code() == ErrorCode.BAD_CONTENT_TYPE
                        ? chat.edit(message, content.body(), content.contentType())
                        : CompletableFuture.failedFuture(failure));
    }
}
