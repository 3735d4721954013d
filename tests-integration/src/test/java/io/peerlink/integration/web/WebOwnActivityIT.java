package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a peer's other devices learn what the routers stored, and not what was requested. */
@Tag("parallel")
@Tag("extended")
final class WebOwnActivityIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    private final WebClient web = ROUTER.web();

    @Test
    void aReadSignalCarriesTheStoredMark() throws IOException {
        WebClient ann = web.register("ann");
        WebClient bob = web.register("bob");
        Stream.of("1", "2").forEach(text -> bob.send("ann", text).expect(201));
        ann.take();
        bob.send("ann", "unconfirmed").expect(201);

        try (EventReader signals = ann.signals("")) {
            signals.next();
            for (String request : List.of("{}", "{'up_to':3}", "{'up_to':1}")) {
                ann.post("/v1/conversations/bob/read", request).expect(204);
                assertThat(signals.next("type", "up_to")).as(request).isEqualTo("read 2");
            }
        }
    }

    @Test
    void aRepeatedSendDoesNotSignalARetractedText() throws IOException {
        WebClient cyd = web.register("cyd");
        cyd.send("cyd", "secret", "Idempotency-Key", "k").expect(201);
        cyd.delete("/v1/conversations/cyd/messages/1").expect(200);

        try (EventReader signals = cyd.signals("")) {
            signals.next();
            cyd.send("cyd", "secret", "Idempotency-Key", "k").expect(201);
            cyd.send("cyd", "next").expect(201);

            assertThat(signals.next("type", "text")).isEqualTo("sent next");
        }
    }

    @Test
    void onlyItsSenderFindsAMessageByItsIdempotencyKey() {
        WebClient dan = web.register("dan");
        WebClient eve = web.register("eve");
        Stream.of("a", "b c", "d")
                .forEach(key -> dan.send("eve", "same", "Idempotency-Key", key).expect(201));
        String query = "/messages?idempotency_key=";

        assertThat(dan.get("/v1/conversations/eve" + query + "b%20c").column("messages", "id"))
                .containsExactly("dan~eve/2");
        assertThat(dan.get("/v1/conversations/dan~eve" + query + "a").column("messages", "id"))
                .containsExactly("dan~eve/1");
        assertThat(dan.get("/v1/conversations/eve" + query + "unused").objects("messages"))
                .isEmpty();
        assertThat(eve.get("/v1/conversations/dan" + query + "a").objects("messages"))
                .isEmpty();
        dan.get("/v1/conversations/eve" + query + "a&after=0").expect(400, "BAD_REQUEST");
    }
}
