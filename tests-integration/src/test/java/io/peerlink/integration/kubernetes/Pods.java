package io.peerlink.integration.kubernetes;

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
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the pods of a stored StatefulSet as local processes, with its command, variables, volumes and probes. A volume is a directory,
 * and the mount paths are rewritten to it. A pod's address is a loopback address, and a hosts file stands in for the cluster's DNS.
 */
final class Pods implements AutoCloseable {
    static final String DOMAIN = "chat-peerlink-routers.apps.svc.cluster.local";

    private final ApiServer api;
    private final Path directory;
    private final JsonObject spec;
    private final JsonObject container;
    private final Map<String, Process> running = new HashMap<>();
    private final Map<String, String> addresses = new TreeMap<>();

    /** The chart's ports are fixed, so each test process uses a loopback network of its own. */
    private final String network = "127." + (1 + ProcessHandle.current().pid() / 256 % 250) + "."
            + ProcessHandle.current().pid() % 256 + ".";

    private int started;

    Pods(ApiServer api, Path directory) throws IOException, InterruptedException {
        this.api = api;
        this.directory = directory;
        this.spec = api.get("statefulset/chat-peerlink")
                .getAsJsonObject("spec")
                .getAsJsonObject("template")
                .getAsJsonObject("spec");
        this.container = objects(spec, "containers").get(0);
    }

    private static List<JsonObject> objects(JsonObject parent, String key) {
        return parent.getAsJsonArray(key).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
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
        mountVolumes(pod);
        ProcessBuilder builder = new ProcessBuilder(container.getAsJsonArray("command").asList().stream()
                .map(word -> onHost(pod, word.getAsString()))
                .toList());
        for (JsonObject variable : objects(container, "env")) {
            if (variable.has("valueFrom")) {
                assertThat(variable.toString()).contains("\"fieldPath\":\"metadata.name\"");
            }
            builder.environment()
                    .put(
                            variable.get("name").getAsString(),
                            variable.has("value") ? variable.get("value").getAsString() : pod);
        }
        builder.environment().merge("PEERLINK_JAVA_OPTS", " -XX:TieredStopAtLevel=1 " + dnsOption(), String::concat);
        builder.environment()
                .putAll(Map.of(
                        "PEERLINK_BIND_HOST",
                        addresses.get(pod),
                        "PEERLINK_HTTP_BIND",
                        addresses.get(pod),
                        "PEERLINK_STARTED_BY",
                        String.valueOf(ProcessHandle.current().pid())));
        running.put(
                pod,
                builder.redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                directory.resolve(pod + ".log").toFile()))
                        .start());
    }

    private void mountVolumes(String pod) throws IOException, InterruptedException {
        Files.createDirectories(volume(pod, "data"));
        for (JsonObject volume : objects(spec, "volumes")) {
            Path mount = Files.createDirectories(volume(pod, volume.get("name").getAsString()));
            if (volume.has("configMap")) {
                JsonObject source = volume.getAsJsonObject("configMap");
                write(mount, "configmap/" + source.get("name").getAsString(), source, text -> onHost(pod, text));
            } else if (volume.has("secret")) {
                JsonObject source = volume.getAsJsonObject("secret");
                write(
                        mount,
                        "secret/" + source.get("secretName").getAsString(),
                        source,
                        text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
            }
        }
    }

    private void write(Path mount, String object, JsonObject source, UnaryOperator<String> decode)
            throws IOException, InterruptedException {
        for (Map.Entry<String, JsonElement> entry :
                api.get(object).getAsJsonObject("data").entrySet()) {
            Path file = mount.resolve(entry.getKey());
            Files.deleteIfExists(file);
            Files.writeString(file, decode.apply(entry.getValue().getAsString()));
            Files.setAttribute(file, "unix:mode", source.get("defaultMode").getAsInt());
        }
    }

    private String onHost(String pod, String text) {
        Map<String, String> paths =
                new HashMap<>(Map.of("/opt/peerlink", Distribution.home().toString()));
        objects(container, "volumeMounts")
                .forEach(mount -> paths.put(
                        mount.get("mountPath").getAsString(),
                        volume(pod, mount.get("name").getAsString()).toString()));
        return Pattern.compile(paths.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")))
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(paths.get(found.group())));
    }

    /** Returns the result of {@code startupProbe}, {@code livenessProbe} or {@code readinessProbe}. */
    boolean passes(String pod, String probe) {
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
