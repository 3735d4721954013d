package io.peerlink.integration.compatibility.answers;

import com.sun.net.httpserver.HttpServer;
import io.peerlink.integration.support.TestIssuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sends probes to a new router that has its {@link #settings}. It also serves the router's webhooks. */
final class Prober implements AutoCloseable {
    private static final int LANES = 16;

    private final HttpServer webhooks =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ExecutorService threads = Executors.newFixedThreadPool(LANES);
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Scene.Observer observer;

    Prober(Scene.Observer observer) throws IOException {
        this.observer = observer;
        webhooks.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(204, -1);
            }
        });
        webhooks.start();
    }

    /** No answer may depend on the speed of the machine, so the rates have no limit. */
    String settings() {
        return String.join(
                "\n",
                "limits { sends-per-second = 0, deliveries-per-second = 0, registrations-per-second = 0, sessions-per-second = 0 }",
                "webhooks.allow = [\"" + origin() + "\"]",
                IntStream.range(0, LANES)
                        .mapToObj(lane -> new TestIssuer(issuer(lane)).config())
                        .collect(Collectors.joining("\n")));
    }

    private String origin() {
        return "http://127.0.0.1:" + webhooks.getAddress().getPort();
    }

    /** Returns the answers in the order of the probes. */
    List<Answer> ask(String url, List<Probe> probes) {
        Answer[] answers = new Answer[probes.size()];
        CompletableFuture.allOf(IntStream.range(0, LANES)
                        .mapToObj(lane ->
                                CompletableFuture.runAsync(() -> askInTurn(url, probes, lane, answers), threads))
                        .toArray(CompletableFuture[]::new))
                .join();
        return List.of(answers);
    }

    /** Reads of one operation stay together. The requests of one kind of caller about one subject meet the same issuer. */
    private static int laneOf(Probe probe) {
        String key = probe.method().equals("GET") ? probe.operation() : probe.variation();
        return Math.floorMod(key.hashCode() + (probe.operator() ? 1 : 0), LANES);
    }

    /** An issuer has one back end at a time, so each lane has its own. */
    private static String issuer(int lane) {
        return "shop" + lane;
    }

    private void askInTurn(String url, List<Probe> probes, int lane, Answer[] answers) {
        Scene scene = null;
        String previous = "";
        for (int i = 0; i < probes.size(); i++) {
            Probe probe = probes.get(i);
            if (laneOf(probe) != lane) {
                continue;
            }
            // Reads change nothing, so they share a scene.
            if (scene == null
                    || !probe.method().equals("GET")
                    || !probe.operation().equals(previous)) {
                scene = new Scene(http, observer, url, origin(), issuer(lane), i, probe.operation());
            }
            answers[i] = scene.answer(probe);
            previous = probe.operation();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        webhooks.stop(0);
    }
}
