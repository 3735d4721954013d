package io.peerlink.integration.kubernetes;

import static io.peerlink.integration.kubernetes.Pod.objects;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Scrape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs stored pods as local processes, with their command, variables, volumes and probes. A volume is a directory,
 * and the mount paths are rewritten to it. A pod's address is a loopback address, and a hosts file stands in for the cluster's DNS.
 */
final class Pods implements AutoCloseable {
    static final String DOMAIN = "chat-peerlink-routers.apps.svc.cluster.local";

    private final ApiServer api;
    private final Path directory;
    private final Map<String, Process> running = new HashMap<>();
    private final Map<String, String> addresses = new TreeMap<>();

    /** The chart's ports are fixed, so each test process uses a loopback network of its own. */
    private final String network = "127." + (1 + ProcessHandle.current().pid() / 256 % 250) + "."
            + ProcessHandle.current().pid() % 256 + ".";

    private int started;

    Pods(ApiServer api, Path directory) {
        this.api = api;
        this.directory = directory;
    }

    /** Returns the JVM option that resolves the pods' names, and no others. */
    String dnsOption() {
        return "-Djdk.net.hosts.file=" + directory.resolve("hosts");
    }

    Path volume(String pod, String name) {
        return name.equals("backups")
                ? directory.resolve(name)
                : directory.resolve(pod).resolve(name);
    }

    /** Starts a pod at a new address, as Kubernetes would. */
    void start(String pod) throws IOException, InterruptedException {
        addresses.put(pod, network + ++started);
        Path hosts = Files.write(
                directory.resolve("hosts.new"),
                Stream.concat(
                                Stream.of("127.0.0.1 localhost"),
                                addresses.entrySet().stream()
                                        .map(each -> each.getValue() + " " + each.getKey() + "." + DOMAIN))
                        .toList());
        Files.move(hosts, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
        Pod stored = api.pod(pod);
        ProcessBuilder builder = prepare(stored, stored.command());
        builder.environment().put("PEERLINK_BIND_HOST", addresses.get(pod));
        builder.environment().put("PEERLINK_HTTP_BIND", addresses.get(pod));
        running.put(pod, builder.start());
    }

    /** Runs a command that opens no port in the pod, and returns its exit status. */
    int exec(Pod pod, List<String> command) throws IOException, InterruptedException {
        Process process = prepare(pod, command).start();
        try {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .as("%s ends", command)
                    .isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private ProcessBuilder prepare(Pod pod, List<String> command) throws IOException, InterruptedException {
        mountVolumes(pod);
        ProcessBuilder builder = new ProcessBuilder(
                command.stream().map(word -> onHost(pod, word)).toList());
        for (JsonObject variable : objects(pod.container(), "env")) {
            String value = variable.has("value") ? variable.get("value").getAsString() : "";
            if (variable.has("valueFrom")) {
                assertThat(variable.toString()).contains("\"fieldPath\":\"metadata.name\"");
            }
            builder.environment()
                    .put(variable.get("name").getAsString(), variable.has("valueFrom") ? pod.name() : value);
        }
        builder.environment().merge("PEERLINK_JAVA_OPTS", " -XX:TieredStopAtLevel=1 " + dnsOption(), String::concat);
        builder.environment()
                .put(
                        "PEERLINK_STARTED_BY",
                        String.valueOf(ProcessHandle.current().pid()));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(pod.name() + ".log").toFile()));
    }

    void mountVolumes(Pod pod) throws IOException, InterruptedException {
        for (JsonObject volume : objects(pod.spec(), "volumes")) {
            Path mount = Files.createDirectories(
                    volume(pod.name(), volume.get("name").getAsString()));
            for (String kind : List.of("configMap", "downwardAPI", "secret", "projected")) {
                if (volume.has(kind)) {
                    JsonObject source = volume.getAsJsonObject(kind);
                    for (Map.Entry<String, String> entry :
                            files(pod, kind, source).entrySet()) {
                        Path file = mount.resolve(entry.getKey());
                        Files.deleteIfExists(file);
                        Files.writeString(file, entry.getValue());
                        Files.setAttribute(
                                file, "unix:mode", source.get("defaultMode").getAsInt());
                    }
                }
            }
        }
    }

    /** Returns the contents of a volume by file name. */
    private Map<String, String> files(Pod pod, String kind, JsonObject source)
            throws IOException, InterruptedException {
        Map<String, String> files = new HashMap<>();
        switch (kind) {
            case "configMap" ->
                data("configmaps/" + source.get("name").getAsString())
                        .forEach((name, text) -> files.put(name, onHost(pod, text.getAsString())));
            case "downwardAPI" -> {
                for (JsonObject item : objects(source, "items")) {
                    String annotation = item.getAsJsonObject("fieldRef")
                            .get("fieldPath")
                            .getAsString()
                            .split("'", -1)[1];
                    String text = pod.metadata()
                            .getAsJsonObject("annotations")
                            .get(annotation)
                            .getAsString();
                    files.put(item.get("path").getAsString(), onHost(pod, text));
                }
            }
            case "projected" -> {
                for (JsonObject part : objects(source, "sources")) {
                    files.putAll(files(pod, "secret", part.getAsJsonObject("secret")));
                }
            }
            default -> {
                String secret =
                        source.get(source.has("name") ? "name" : "secretName").getAsString();
                data("secrets/" + secret)
                        .forEach((name, text) -> files.put(
                                name,
                                new String(Base64.getDecoder().decode(text.getAsString()), StandardCharsets.UTF_8)));
                for (JsonObject item : objects(source, "items")) {
                    files.put(
                            item.get("path").getAsString(),
                            files.remove(item.get("key").getAsString()));
                }
            }
        }
        return files;
    }

    private Map<String, JsonElement> data(String object) throws IOException, InterruptedException {
        return api.get(object).getAsJsonObject("data").asMap();
    }

    private String onHost(Pod pod, String text) {
        Map<String, String> paths =
                new HashMap<>(Map.of("/opt/peerlink", Distribution.home().toString()));
        objects(pod.container(), "volumeMounts")
                .forEach(mount -> paths.put(
                        mount.get("mountPath").getAsString(),
                        volume(pod.name(), mount.get("name").getAsString()).toString()));
        return Pattern.compile(paths.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")))
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(paths.get(found.group())));
    }

    /** Returns the result of {@code startupProbe}, {@code livenessProbe} or {@code readinessProbe}. */
    boolean passes(String pod, String probe) throws IOException, InterruptedException {
        JsonObject container = api.pod(pod).container();
        JsonObject get = container.getAsJsonObject(probe).getAsJsonObject("httpGet");
        int port = objects(container, "ports").stream()
                .filter(each -> each.get("name").equals(get.get("port")))
                .findFirst()
                .orElseThrow()
                .get("containerPort")
                .getAsInt();
        URI uri = URI.create(
                "http://" + addresses.get(pod) + ":" + port + get.get("path").getAsString());
        try {
            return Scrape.get(uri).statusCode() == 200;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    String log(String pod) throws IOException {
        return Files.readString(directory.resolve(pod + ".log"));
    }

    void kill(String pod) {
        running.remove(pod).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::kill);
    }
}
