package io.peerlink.integration.soak.load;

import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawSession;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.RouterFrame;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Opens sessions and polls that never end properly. A client either resets its connection, or falls silent and leaves the connection open
 * for the rest of the run. Thread-safe.
 */
final class VanishingClients implements Closeable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Duration STAY = Duration.ofSeconds(1);

    private final Residents residents;
    private final Queue<Socket> silent = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    VanishingClients(Residents residents) {
        this.residents = residents;
    }

    void run(long round) {
        // Seven kinds and four routers, so that each kind visits each router.
        Actor peer = residents.roamer().at(residents.router(round));
        // The watchers that have fallen silent get this message.
        peer.send(Residents.NEWS);
        try {
            switch ((int) (round % 7)) {
                case 0 -> grpc(peer, true);
                case 1 -> grpc(peer, false);
                case 2 -> webSocket(peer, true);
                case 3 -> webSocket(peer, false);
                case 4 -> stream(peer, "events");
                case 5 -> stream(peer, "signals?channels=" + Residents.NEWS + "&presence=user-" + round);
                default -> stream(peer, "inbox?wait=30s");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void grpc(Actor peer, boolean silently) throws IOException {
        try (Link link = new Link(peer.router().clientAddress());
                RawSession session = RawSession.open(link.address())) {
            session.challenge(peer.name());
            session.send(Frames.frame(Attach.newBuilder().setToken(peer.token())));
            RouterFrame answer = session.next();
            if (!answer.hasAttached()) {
                throw new IllegalStateException("the router refused a gRPC session: " + answer);
            }
            session.send(Frames.subscribe(10));
            Pause.of(STAY);
            link.vanish(silently);
        }
    }

    private void webSocket(Actor peer, boolean silently) throws IOException {
        try (Link link = new Link(peer.router().webAddress())) {
            CompletableFuture<Void> attached = new CompletableFuture<>();
            WebSocket socket = HTTP.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://" + link.address() + "/v1/ws"), completeOnAttach(attached))
                    .join();
            try {
                for (String frame : List.of(
                        "{'hello': {'protocol_version': 1, 'name': '" + peer.name() + "'}}",
                        "{'attach': {'token': '" + peer.token() + "'}}",
                        "{'subscribe': {'credit': 10}}",
                        "{'watch': {'channels': ['" + Residents.NEWS + "']}}")) {
                    socket.sendText(frame.replace('\'', '"'), true).join();
                }
                attached.orTimeout(1, TimeUnit.MINUTES).join();
                Pause.of(STAY);
                link.vanish(silently);
            } finally {
                socket.abort();
            }
        }
    }

    private static WebSocket.Listener completeOnAttach(CompletableFuture<Void> attached) {
        return new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                if (text.toString().contains("\"attached\"")) {
                    attached.complete(null);
                }
                return WebSocket.Listener.super.onText(socket, text, last);
            }
        };
    }

    /** On loopback, the kernel acknowledges a silent client's data, so only a reset tells the router that an HTTP client is gone. */
    private static void stream(Actor peer, String path) throws IOException {
        try (Socket socket = connect(peer.router().webAddress())) {
            String request = "GET /v1/" + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + peer.token()
                    + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            Pause.of(STAY);
            socket.setSoLinger(true, 0);
        }
    }

    private static Socket connect(String address) throws IOException {
        URI uri = URI.create("tcp://" + address);
        return new Socket(uri.getHost(), uri.getPort());
    }

    /** Forwards one connection to a router, until the client vanishes. */
    private final class Link implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final Socket router;
        private volatile boolean vanished;

        Link(String target) throws IOException {
            router = connect(target);
            threads.execute(this::forward);
        }

        String address() {
            return "127.0.0.1:" + listener.getLocalPort();
        }

        private void forward() {
            try (Socket client = listener.accept()) {
                threads.execute(() -> copy(router, client));
                copy(client, router);
            } catch (IOException e) {
                // The link was closed before the client connected.
            }
        }

        private void copy(Socket from, Socket to) {
            byte[] buffer = new byte[8_192];
            try {
                InputStream in = from.getInputStream();
                for (int length = in.read(buffer); length >= 0 && !vanished; length = in.read(buffer)) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            } catch (IOException e) {
                // One side has closed its connection.
            }
        }

        void vanish(boolean silently) throws IOException {
            vanished = true;
            if (silently) {
                silent.add(router);
            } else {
                router.setSoLinger(true, 0);
                router.close();
            }
        }

        @Override
        public void close() throws IOException {
            listener.close();
            if (!vanished) {
                router.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Socket socket : silent) {
            socket.close();
        }
    }
}
