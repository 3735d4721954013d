package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.OutputEvent;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink request}. */
@Command(
        name = "request",
        header = "Send a request and print the reply.",
        description = {
            "The deadline is --timeout, which is also the request's time to live. Without a reply, the command exits",
            "with 8 and says whether the request was delivered. If the request is rejected, it exits with 1 and",
            "prints the reason. Answer requests with listen --exec --reply, queue work --reply or send --reply-to.%n",
            "  peerlink --id alice request bob what time is it --timeout 30s",
            "  peerlink --id alice request thumbnails -f photo.jpg --raw > small.jpg"
        })
public final class RequestCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final MessageOptions content = new MessageOptions();

    @Option(names = "--raw", description = "write the reply's bytes unchanged, including control characters")
    private boolean raw;

    @Override
    public Integer call() throws Exception {
        OutgoingMessage request = content.message();
        return PeerTask.run(Objects.requireNonNull(spec), content::withKeys, task -> {
            HistoryMessage reply = task.client().request(request, task.options().timeout());
            if (raw) {
                System.out.writeBytes(reply.body());
                System.out.flush();
            } else {
                task.printer().printReply(OutputEvent.Received.of(reply));
            }
        });
    }
}
