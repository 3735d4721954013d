package io.peerlink.integration.notification;

import static org.awaitility.Awaitility.await;

import io.peerlink.net.LocalPorts;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** An SMTP server on loopback, whose replies a test can choose. */
public final class MailRelay implements AutoCloseable {
    private static final String OK = "250 ok";

    private final ServerSocket server;
    private final List<Mail> mails = new CopyOnWriteArrayList<>();
    private final Map<String, String> refusals = new ConcurrentHashMap<>();
    private volatile Consumer<Mail> listener = _ -> {};
    private volatile boolean down;

    /** @param recipients those of the envelope */
    public record Mail(List<String> recipients, MimeMessage message, String text) {
        String header(String name) throws MessagingException {
            return message.getHeader(name, ",");
        }

        /** Returns the first match of a pattern in the text. */
        String find(String pattern) {
            return Pattern.compile(pattern)
                    .matcher(text)
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
        }
    }

    public MailRelay() {
        try {
            server = new ServerSocket(LocalPorts.reserve(), 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::accept);
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Returns the block {@code mail} for this relay. */
    public String config(String url) {
        return "mail { host = \"127.0.0.1\", port = %d, tls = none, from = \"Gärtner <chat@example.com>\", url = \"%s\", unread-after = 1s }"
                .formatted(port(), url);
    }

    public void onMail(Consumer<Mail> action) {
        listener = action;
    }

    void setDown(boolean isDown) {
        down = isDown;
    }

    void answerRecipient(String address, String reply) {
        refusals.put(address, reply);
    }

    List<Mail> to(String address) {
        return mails.stream()
                .filter(mail -> mail.recipients().contains(address))
                .toList();
    }

    /** Waits for the mail with this number, counted from 1. */
    Mail awaitMail(String address, int number) {
        return await().until(() -> to(address), found -> found.size() >= number).get(number - 1);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            List<String> recipients = new ArrayList<>();
            reply(socket, down ? "421 closed for repairs" : "220 ready");
            for (String line = in.readLine(); line != null && !down && !line.equals("QUIT"); line = in.readLine()) {
                String reply = OK;
                if (line.startsWith("MAIL FROM:")) {
                    recipients.clear();
                } else if (line.startsWith("RCPT TO:")) {
                    recipients.add(line.substring(line.indexOf('<') + 1, line.indexOf('>')));
                    reply = refusals.getOrDefault(recipients.getLast(), OK);
                } else if (line.equals("DATA")) {
                    reply(socket, "354 go on");
                    store(
                            List.copyOf(recipients),
                            in.lines().takeWhile(each -> !each.equals(".")).collect(Collectors.joining("\r\n")));
                }
                reply(socket, reply);
            }
        } catch (IOException | MessagingException e) {
            LoggerFactory.getLogger(MailRelay.class).info("a connection ended", e);
        }
    }

    private void store(List<String> recipients, String data) throws MessagingException, IOException {
        MimeMessage message = new MimeMessage(null, new ByteArrayInputStream(data.getBytes(StandardCharsets.UTF_8)));
        Mail mail =
                new Mail(recipients, message, message.getContent().toString().replace("\r\n", "\n"));
        listener.accept(mail);
        mails.add(mail);
    }

    private static void reply(Socket socket, String line) throws IOException {
        socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
