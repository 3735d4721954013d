package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One scrape of a router's {@code /metrics}.
 *
 * @param series the values, keyed by name and labels exactly as exported
 */
public record Scrape(Map<String, Double> series) {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    public static Scrape of(LocalRouter router) {
        HttpResponse<String> answer = get(router, "/metrics");
        assertThat(answer.statusCode()).isEqualTo(200);
        Map<String, Double> series = new TreeMap<>();
        answer.body().lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int end = line.lastIndexOf(' ');
            series.put(
                    line.substring(0, end),
                    Double.parseDouble(line.substring(end + 1).replace("Inf", "Infinity")));
        });
        return new Scrape(series);
    }

    public static HttpResponse<String> get(LocalRouter router, String path) {
        return get(URI.create("http://" + router.httpAddress() + path));
    }

    public static HttpResponse<String> get(URI page) {
        try {
            return CLIENT.send(HttpRequest.newBuilder(page).timeout(PATIENCE).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns the metric's sum over all labels, or 0 if the metric is absent. */
    public double sum(String name) {
        return series.entrySet().stream()
                .filter(each -> nameOf(each.getKey()).equals(name))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    public double value(String nameAndLabels) {
        return series.getOrDefault(nameAndLabels, Double.NaN);
    }

    public Set<String> names() {
        return series.keySet().stream().map(Scrape::nameOf).collect(Collectors.toSet());
    }

    private static String nameOf(String series) {
        int labels = series.indexOf('{');
        return labels < 0 ? series : series.substring(0, labels);
    }
}
