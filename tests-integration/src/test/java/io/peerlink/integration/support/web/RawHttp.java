package io.peerlink.integration.support.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A TCP connection to a web port, for requests that no HTTP library would send. */
public final class RawHttp implements AutoCloseable {
    private static final Pattern API_REQUEST = Pattern.compile("([A-Z]+) (/v1/\\S*) ");

    private final Socket socket;

    public RawHttp(LocalRouter router) throws IOException {
        URI address = URI.create("http://" + router.webAddress());
        this.socket = new Socket(address.getHost(), address.getPort());
        socket.setSoTimeout((int) PATIENCE.toMillis());
    }

    /** Sends one request on a new connection, and returns the response, checked against the OpenAPI description. Line feeds stand for CRLF. */
    public static String exchange(LocalRouter router, String request) throws IOException {
        try (RawHttp connection = new RawHttp(router)) {
            String response = connection.write(request).readResponse();
            Matcher line = API_REQUEST.matcher(request);
            if (line.lookingAt() && !response.isEmpty()) {
                OpenApi.check(line.group(1), line.group(2), parse(response));
            }
            return response;
        }
    }

    private static WebResponse parse(String response) {
        String[] parts = response.split("\r\n\r\n", 2);
        Map<String, List<String>> headers = parts[0].lines()
                .skip(1)
                .map(line -> line.split(":", 2))
                .collect(groupingBy(pair -> pair[0], mapping(pair -> pair[1].strip(), toList())));
        int status = Integer.parseInt(parts[0].split(" ", 3)[1]);
        return new WebResponse(status, HttpHeaders.of(headers, (name, value) -> true), parts[1]);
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
