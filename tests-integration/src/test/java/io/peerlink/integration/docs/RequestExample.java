package io.peerlink.integration.docs;

import io.peerlink.client.NoReplyException;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client calls a service and waits for each reply. */
final class RequestExample {
    private RequestExample() {}

    static void run(Function<String, PeerLinkClient> connect, Consumer<String> out) {
        // [example]
        connect.apply("shouter").subscribe(request -> {
            if (request.text().isBlank()) {
                request.reject("nothing to shout");
            } else {
                out.accept("serving " + request.text());
                request.reply(request.text().toUpperCase(Locale.ROOT));
            }
        });

        PeerLinkClient caller = connect.apply("caller");
        for (String text : List.of("hello", "world", " ")) {
            try {
                OutgoingMessage request = OutgoingMessage.text("shouter", text);
                out.accept(caller.request(request, Duration.ofSeconds(30)).text());
            } catch (NoReplyException e) {
                out.accept(e.getMessage()); // why it was rejected, or whether it was delivered
            }
        }
        // [example]
    }
}
