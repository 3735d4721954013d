package io.peerlink.integration.compatibility.answers;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.peerlink.cli.local.LocalCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A release's baseline of answers: a line of JSON for each request. It holds the requests, so a change to the generator leaves it valid. */
public final class Answers {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private Answers() {}

    /** Starts the release's router, and records its answers to the requests that its own {@code openapi.json} gives. */
    public static void record(Path distribution, Path file) throws IOException {
        List<Probe> probes = new ProbeGenerator(Files.readString(distribution.resolve("openapi.json"))).generate();
        List<Answer> answers;
        try (Prober prober = new Prober((method, target, response) -> {})) {
            LocalCluster cluster = LocalCluster.prepare(
                            distribution, Files.createTempDirectory("peerlink-answers"), 1, prober.settings())
                    .withWeb();
            try (cluster) {
                cluster.start();
                cluster.awaitLeader(Duration.ofSeconds(60));
                answers = prober.ask(cluster.webUrls().get(0), probes);
            } finally {
                cluster.delete();
            }
        }
        try (Writer lines =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
            for (Answer answer : answers) {
                lines.write(GSON.toJson(answer) + "\n");
            }
        }
    }

    static List<Answer> read(Path file) throws IOException {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            return lines.lines().map(line -> GSON.fromJson(line, Answer.class)).toList();
        }
    }

    /** Returns the operations about which these answers prove nothing. */
    static Set<String> neverAccepted(List<Answer> answers) {
        Set<String> operations = new TreeSet<>();
        answers.forEach(answer -> operations.add(answer.request().operation()));
        answers.stream()
                .filter(Answer::isAccepted)
                .forEach(answer -> operations.remove(answer.request().operation()));
        return operations;
    }
}
