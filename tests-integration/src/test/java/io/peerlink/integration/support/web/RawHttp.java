package io.peerlink.integration.support.web;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A TCP connection to a web port, for requests that no HTTP library would send. */
public final class RawHttp implements AutoCloseable {
    private final Socket socket;

    public RawHttp(LocalRouter router) throws IOException {
        URI address = URI.create("http://" + router.webAddress());
        this.socket = new Socket(address.getHost(), address.getPort());
        socket.setSoTimeout((int) PATIENCE.toMillis());
    }

    /** Sends one request on a new connection, and returns the response. Line feeds stand for CRLF. */
    public static String exchange(LocalRouter router, String request) throws IOException {
        try (RawHttp connection = new RawHttp(router)) {
            return connection.write(request).readResponse();
        }
    }

    /** Line feeds stand for CRLF, and other characters for their Latin-1 bytes. */
    public RawHttp write(String text) throws IOException {
        return write(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    public RawHttp write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** The head and the body of the next response; empty if the connection has ended. */
    public String readResponse() throws IOException {
        InputStream input = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        try {
            while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
                int next = input.read();
                if (next < 0) {
                    return "";
                }
                head.append((char) next);
            }
        } catch (SocketException reset) {
            return "";
        }
        Matcher length = Pattern.compile("(?i)content-length: (\\d+)").matcher(head);
        byte[] body = input.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        return head + new String(body, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
