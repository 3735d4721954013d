package io.peerlink.benchmarks.contention;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs {@code bin/peerlink bench} in child processes against running routers.
 *
 * @param authority the routers' CA certificate; empty without TLS
 */
public record Bench(Path checkout, List<String> servers, Optional<Path> authority) {
    /**
     * Prepares a workload's process, with its output discarded.
     *
     * @param time the measurement time in seconds
     * @param before the warm-up time in seconds
     */
    public ProcessBuilder process(String workload, int time, int before, List<String> more) {
        List<String> command =
                new ArrayList<>(List.of(checkout.resolve("bin/peerlink").toString(), "bench", workload));
        command.addAll(List.of("--servers", String.join(",", servers), "--json", "--no-progress"));
        authority.ifPresent(file -> command.addAll(List.of("--ca", file.toString())));
        command.addAll(List.of("--duration", time + "s", "--warmup", before + "s"));
        command.addAll(more);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    }

    /** Measures one well-behaved pair at this rate, and returns its results. */
    JsonObject pair(int rate, int seconds, int warmUp) throws IOException, InterruptedException {
        return figures(process("deliver", seconds, warmUp, List.of("--rate", String.valueOf(rate))));
    }

    /**
     * Runs a load generator until it ends.
     *
     * @return its last line
     * @throws IllegalStateException if it failed
     */
    public static JsonObject figures(ProcessBuilder load) throws IOException, InterruptedException {
        return figures(load.redirectOutput(ProcessBuilder.Redirect.PIPE).start());
    }

    /** Like {@link #figures(ProcessBuilder)}, for a running generator whose output is piped. */
    public static JsonObject figures(Process process) throws IOException, InterruptedException {
        String command = process.info().commandLine().orElse("the load generator");
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(command + " failed:\n" + output);
        }
        List<String> lines = output.lines().toList();
        return new Gson().fromJson(lines.get(lines.size() - 1), JsonObject.class);
    }
}
