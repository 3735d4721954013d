package io.peerlink.integration.kubernetes;

import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reports pod states in place of a node. A router's pod is ready if the router's loader accepts its mounted configuration, and a hook's
 * pod runs as a process. No pod becomes ready before it has been counted as unready, so {@link #fewestReady} misses no outage.
 */
final class Kubelet {
    private final ApiServer api;
    private final Pods pods;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> loop;
    private final Set<String> startedUids = new HashSet<>();
    private final Set<String> down = new HashSet<>();
    private final Map<String, Long> fewestReady = new HashMap<>();

    Kubelet(ApiServer api, Pods pods) {
        this.api = api;
        this.pods = pods;
        this.loop = thread.scheduleWithFixedDelay(this::sync, 100, 100, TimeUnit.MILLISECONDS);
    }

    private synchronized void sync() {
        try {
            List<Pod> all = api.pods();
            for (String role : List.of("peerlink", "peerlink-listener")) {
                long ready = all.stream()
                        .filter(pod -> pod.isReady()
                                && pod.label("app.kubernetes.io/name").equals(role))
                        .count();
                fewestReady.merge(role, ready, Math::min);
            }
            for (Pod pod : all) {
                advance(pod);
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void advance(Pod pod) throws IOException, InterruptedException {
        if (pod.isTerminating()) {
            api.change(
                    "DELETE",
                    "pods/" + pod.name(),
                    "{gracePeriodSeconds: 0, preconditions: {uid: '%s'}}".formatted(pod.uid()));
        } else if (!pod.spec().has("nodeName")) {
            // Only a pod on a node passes through the terminating state.
            api.change(
                    "POST",
                    "pods/" + pod.name() + "/binding",
                    "{metadata: {name: '%s'}, target: {name: node}}".formatted(pod.name()));
        } else if (startedUids.add(pod.uid())) {
            if (pod.spec().get("restartPolicy").getAsString().equals("Never")) {
                report(pod, pods.exec(pod, pod.command()) == 0 ? "Succeeded" : "Failed", false);
            } else {
                report(pod, "Running", !down.contains(pod.name()) && hasValidConfiguration(pod));
            }
        }
    }

    private boolean hasValidConfiguration(Pod pod) throws IOException, InterruptedException {
        pods.mountVolumes(pod);
        try {
            ConfigLoader.load(
                    Optional.of(pods.volume(pod.name(), "config").resolve("router.conf")),
                    Map.of("PEERLINK_ROUTER_ID", pod.name()));
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }

    /** The state is backdated, so that the controller does not wait for {@code minReadySeconds}. */
    private void report(Pod pod, String phase, boolean ready) throws IOException, InterruptedException {
        api.change(
                "PATCH",
                "pods/" + pod.name() + "/status",
                "{status: {phase: %s, conditions: [{type: Ready, status: '%s', lastTransitionTime: '%s'}]}}"
                        .formatted(
                                phase, ready ? "True" : "False", Instant.now().minusSeconds(60)));
    }

    /** Makes the pod and its replacements unready until {@link #restartContainer}. */
    synchronized void fail(String name) throws IOException, InterruptedException {
        down.add(name);
        report(api.pod(name), "Running", false);
    }

    /** Restarts a router in its pod, where it reads its configuration again. */
    synchronized void restartContainer(String name) throws IOException, InterruptedException {
        down.remove(name);
        Pod pod = api.pod(name);
        report(pod, "Running", hasValidConfiguration(pod));
    }

    synchronized void resetCounts() {
        fewestReady.clear();
    }

    /** Returns the lowest number of ready pods with this name label since {@link #resetCounts}. */
    synchronized long fewestReady(String role) {
        sync();
        return fewestReady.getOrDefault(role, 0L);
    }

    /** Stops reporting, and throws any failure that stopped it earlier. */
    void stop() throws ExecutionException, InterruptedException {
        boolean failed = loop.isDone();
        thread.shutdown();
        thread.awaitTermination(1, TimeUnit.MINUTES);
        if (failed) {
            loop.get();
        }
    }
}
