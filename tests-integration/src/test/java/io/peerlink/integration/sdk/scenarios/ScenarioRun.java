package io.peerlink.integration.sdk.scenarios;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Interprets one scenario for one SDK. {@code sdk-scenarios.txt} describes the syntax. */
final class ScenarioRun {
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final String DEFAULTS = "timeout=50000 patience=50000 lease=12000 attempts=2 concurrency=1";

    private final String sdk;
    private final Driver driver;
    private final String prefix;
    private final Map<String, WebClient> peers;
    private final Supplier<WebClient> limitedUser;
    private CompletableFuture<String> background = new CompletableFuture<>();

    ScenarioRun(String sdk, Driver driver, WebClient web, TestIssuer issuer) {
        this.sdk = sdk;
        this.driver = driver;
        prefix = sdk + RUNS.incrementAndGet();
        peers = new HashMap<>(Map.of("a", web.register(prefix + "a"), "b", web.register(prefix + "b")));
        limitedUser =
                () -> web.as(issuer.valid(prefix + "c", Duration.ofHours(1))).withNewToken("{}");
    }

    void step(String line) {
        String[] parts = line.replace("$", prefix).split(" [-~]> | &$", 2);
        if (line.endsWith("&")) {
            background = start(parts[0]);
        } else if (parts.length == 1) {
            assertThat(result(parts[0])).as(line).doesNotStartWith("!");
        } else {
            Runnable check = () ->
                    assertThat(result(parts[0]).replaceFirst("^!", "")).as(line).isEqualTo(expected(parts[1]));
            if (line.contains(" ~> ")) {
                await().atMost(PATIENCE)
                        .dontCatchUncaughtExceptions()
                        .pollInSameThread()
                        .untilAsserted(check::run);
            } else {
                check.run();
            }
        }
    }

    private String expected(String results) {
        List<String> choices = List.of(results.split(" \\| ", -1));
        return choices.stream()
                .filter(choice -> choice.startsWith(sdk + ": "))
                .findFirst()
                .orElse(choices.get(0))
                .replace(sdk + ": ", "");
    }

    private String result(String call) {
        return (call.equals("await") ? background : start(call))
                .completeOnTimeout("!no result", PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private CompletableFuture<String> start(String call) {
        String[] words = call.split(" ", -1);
        if (words[0].equals("c")) {
            peers.computeIfAbsent("c", name -> limitedUser.get());
        }
        WebClient peer = Objects.requireNonNull(peers.get(words[0]), call);
        if (words[1].equals("SPEND")) {
            return CompletableFuture.completedFuture(spendAllowance(peer, words[2]));
        }
        if (words[1].matches("[A-Z]+")) {
            return CompletableFuture.completedFuture(
                    http(peer, words[1], "/v1" + words[2], words.length > 3 ? words[3] : ""));
        }
        JsonObject step = new JsonObject();
        step.addProperty("token", peer.token());
        Iterator<String> positions = List.of("peer", "verb", "target", "text").iterator();
        for (String word : (DEFAULTS + " " + call).split(" ", -1)) {
            String[] option = word.split("=", 2);
            if (option.length == 1) {
                step.addProperty(positions.next(), word);
            } else {
                step.add(option[0], JsonParser.parseString(option[1]));
            }
        }
        return driver.start(step);
    }

    private static String spendAllowance(WebClient peer, String to) {
        WebResponse response;
        do {
            response = peer.send(to, "spent");
        } while (response.status() == 201);
        return response.expect(429, "RATE_LIMITED").text("code");
    }

    /** The argument is the field that a GET returns, or the body of another request. */
    private static String http(WebClient peer, String method, String path, String argument) {
        if (method.equals("GET")) {
            return peer.get(path).body().replaceFirst("(?s).*\"" + argument + "\":\"?([^\",}]*).*", "$1");
        }
        WebResponse response = peer.request(method, path, argument, "Content-Type", "application/json");
        return response.status() < 300 ? "ok" : "!" + response.body();
    }
}
