package io.peerlink.integration.kubernetes;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs Helm on the chart in {@code ops/helm}, for the release {@code chat} in the namespace {@code apps}. */
final class Chart {
    static final String PATH =
            Distribution.checkout().resolve("ops/helm/peerlink").toString();
    static final List<String> REQUIRED =
            List.of("--set", "image.repository=peerlink,tls.secretName=tls,operators.secretName=operators");

    private Chart() {}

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
        return helm(
                directory,
                Stream.of(List.of(command, "chat", PATH), REQUIRED, List.of(options))
                        .flatMap(List::stream)
                        .toList());
    }
}
