package io.peerlink.integration.kubernetes;

import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.server.tls.TraditionalKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs Helm on the chart in {@code ops/helm}, for the release {@code chat} in the namespace {@code apps}. */
final class Chart {
    static final String PATH =
            Distribution.checkout().resolve("ops/helm/peerlink").toString();
    static final List<String> REQUIRED =
            List.of("--set", "image.repository=peerlink,tls.secretName=tls,operators.secretName=operators");

    private Chart() {}

    /** Creates the required Secrets, and the same certificates as cert-manager would in {@code router} and {@code raft}. */
    static void createSecrets(ApiServer api, Path directory) throws Exception {
        List<String> hosts = Stream.of("0", "1", "2", "3", "4", "listener-0", "listener-1")
                .map(pod -> "chat-peerlink-" + pod + "." + Pods.DOMAIN)
                .toList();
        Path tls = ClusterCertificates.create(directory.resolve("tls")).issue(hosts, Duration.ofDays(90), false);
        api.kubectl("", "create", "secret", "generic", "tls", "--from-file=" + tls)
                .assertStatus(0);
        for (String name : List.of("router", "raft")) {
            api.kubectl(
                            "",
                            "create",
                            "secret",
                            "generic",
                            name,
                            "--type=kubernetes.io/tls",
                            "--from-file=tls.crt=" + tls.resolve(name + ".pem"),
                            "--from-literal=tls.key=" + TraditionalKeys.pem(tls.resolve(name + ".key")),
                            "--from-file=ca.crt=" + tls.resolve(name.equals("raft") ? "raft-ca.pem" : "ca.pem"))
                    .assertStatus(0);
        }
        String entry = OperatorEntry.of(Identity.loadOrCreate(directory.resolve("peerlink/operators"), "ann"));
        api.kubectl("", "create", "secret", "generic", "operators", "--from-literal=operators.conf=" + entry)
                .assertStatus(0);
    }

    static CommandResult upgrade(Path directory, String... options) throws IOException, InterruptedException {
        return helm(
                directory,
                Stream.concat(Stream.of("upgrade", "chat", PATH, "--reuse-values"), Stream.of(options))
                        .toList());
    }

    /** Helm sees only the kubeconfig in the directory, and never the developer's own cluster. */
    static CommandResult helm(Path directory, List<String> arguments) throws IOException, InterruptedException {
        ProcessBuilder helm = new ProcessBuilder("helm", "--namespace", "apps");
        helm.command().addAll(arguments);
        helm.environment().keySet().removeIf(name -> name.startsWith("HELM_") || name.startsWith("KUBERNETES_"));
        helm.environment().put("KUBECONFIG", directory.resolve("kubeconfig").toString());
        helm.environment().put("HOME", directory.toString());
        return CommandResult.run(helm, directory, new byte[0]);
    }

    /** Runs {@code template}, {@code install} or {@code upgrade} with the required values. */
    static CommandResult run(Path directory, String command, String... options)
            throws IOException, InterruptedException {
        return run(PATH, directory, command, options);
    }

    static CommandResult run(String chart, Path directory, String command, String... options)
            throws IOException, InterruptedException {
        return helm(
                directory,
                Stream.of(List.of(command, "chat", chart), REQUIRED, List.of(options))
                        .flatMap(List::stream)
                        .toList());
    }
}
