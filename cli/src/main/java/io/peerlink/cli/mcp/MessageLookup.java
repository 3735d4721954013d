package io.peerlink.cli.mcp;

import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import java.util.Optional;

/** Finds a message by its id: in the mailbox, among the held jobs, or in the history. */
record MessageLookup(PeerLinkClient client, Mailbox mailbox, HeldJobs jobs) {
    Envelope find(ToolCall call, MessageId id) throws InterruptedException {
        Optional<Envelope> held =
                mailbox.find(id).map(Envelope::of).or(() -> jobs.find(id).map(job -> Envelope.of(job.job())));
        // The mailbox keeps the text that was delivered, which for an open stream is only its beginning.
        if (held.isPresent() && !(held.get().isOpen() && mailbox.find(id).isPresent())) {
            return held.get();
        }
        return call.await(client.history(id.conversation(), id.sequence() + 1, 1)).messages().stream()
                .filter(message -> message.id().sequence() == id.sequence())
                .map(Envelope::of)
                .findFirst()
                .or(() -> held)
                .orElseThrow(() -> new ToolException(
                        "UNKNOWN_MESSAGE", "the history has no message " + id, "Use an id from receive or history."));
    }
}
