package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.EndToEnd;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.OutgoingMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The recipient and content options of {@code send} and {@code request}. */
final class MessageOptions {
    @Parameters(index = "0", paramLabel = "TO", description = "the name of a peer, a group or a queue")
    private String to = "";

    @Parameters(index = "1..*", paramLabel = "TEXT", description = "the text; - reads it from standard input")
    private List<String> text = List.of();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "send the contents of a file")
    private @Nullable Path file;

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "default: text/plain; charset=utf-8, or application/octet-stream for binary data")
    private @Nullable String contentType;

    @Option(names = "--header", paramLabel = "NAME=VALUE", description = "add a header; may be repeated")
    private Map<String, String> headers = new LinkedHashMap<>();

    @Option(names = "--encrypt", description = "encrypt end to end (direct messages only)")
    private boolean encrypt;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "for 24 hours, a repeat with this key sends nothing and gets the first result")
    private @Nullable String idempotencyKey;

    @Option(
            names = "--order-key",
            paramLabel = "KEY",
            description = "for a job: start it after the earlier jobs with this key have ended")
    private @Nullable String orderKey;

    @Option(names = "--thread", paramLabel = "SEQUENCE", description = "reply in the thread of this message")
    private @Nullable Long thread;

    @Option(names = "--mention", paramLabel = "NAME", split = ",", description = "mention a member; may be repeated")
    private List<String> mentions = new ArrayList<>();

    String to() {
        return to;
    }

    OutgoingMessage message() throws IOException {
        return withOptions(body());
    }

    /** Throws unless the content is text from standard input. */
    void requireStreamable() {
        if (file != null || encrypt || orderKey != null || !(text.isEmpty() || text.equals(List.of("-")))) {
            throw new IllegalArgumentException(
                    "--stream reads standard input, and takes no TEXT, --file, --encrypt or --order-key");
        }
    }

    OutgoingMessage firstChunk(String chunk) {
        return withOptions(OutgoingMessage.bytes(
                to, chunk.getBytes(StandardCharsets.UTF_8), contentType == null ? OutgoingMessage.TEXT : contentType));
    }

    private OutgoingMessage withOptions(OutgoingMessage bare) {
        OutgoingMessage message = (thread == null ? bare : bare.inThread(thread)).withMentions(mentions);
        for (Map.Entry<String, String> header : headers.entrySet()) {
            message = message.withHeader(header.getKey(), header.getValue());
        }
        if (idempotencyKey != null) {
            message = message.withIdempotencyKey(idempotencyKey);
        }
        if (orderKey != null) {
            message = message.withOrderKey(orderKey);
        }
        return encrypt ? message.sealed() : message;
    }

    ClientBuilder withKeys(ClientBuilder builder) {
        return encrypt ? EndToEnd.enableVisiting(builder) : builder;
    }

    private OutgoingMessage body() throws IOException {
        if (file != null && !text.isEmpty()) {
            throw new IllegalArgumentException("give either TEXT or --file, not both");
        }
        if (file != null) {
            if (!Files.exists(file)) {
                throw new IllegalArgumentException("file not found: " + file);
            }
            if (Files.isDirectory(file)) {
                throw new IllegalArgumentException(file + " is a directory");
            }
            return MessageBody.ofBytes(to, Files.readAllBytes(file), file.toString(), contentType);
        }
        if (text.isEmpty()) {
            throw new IllegalArgumentException("nothing to send; give a TEXT, - or --file");
        }
        if (text.equals(List.of("-"))) {
            return MessageBody.ofBytes(to, System.in.readAllBytes(), "standard input", contentType);
        }
        return MessageBody.ofArguments(to, String.join(" ", text), contentType);
    }
}
