package io.peerlink.server;

import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.Container;
import io.peerlink.server.config.ExposureWarning;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.Setting;
import io.peerlink.server.doctor.Finding;
import io.peerlink.server.doctor.MailCheck;
import io.peerlink.server.doctor.SignInCheck;
import io.peerlink.server.tls.CertificateCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Implements {@code bin/peerlink-server config check [FILE]} and {@code config show [-c FILE] [--origin]}. Both use the environment of this
 * process. {@code show} prints the effective settings and their origins. {@code check} also validates the files and the providers that the
 * configuration refers to.
 */
final class ConfigMain {
    private static final int EXIT_OK = 0;
    private static final int EXIT_USAGE = 2;
    private static final String ORIGIN = "--origin";

    private ConfigMain() {}

    /** Returns the exit code, which is 2 if the configuration is invalid. */
    static int run(List<String> arguments, Map<String, String> environment) {
        List<String> rest = new ArrayList<>(arguments);
        boolean origin = rest.remove(ORIGIN);
        boolean check = (rest.size() == 1 || rest.size() == 2) && rest.get(0).equals("check") && !origin;
        boolean showFile =
                rest.size() == 3 && rest.get(0).equals("show") && rest.get(1).equals("-c");
        if (!check && !showFile && !rest.equals(List.of("show"))) {
            System.err.println("error: USAGE peerlink-server config check [FILE] | config show [-c FILE] [--origin]");
            return EXIT_USAGE;
        }
        Optional<Path> file =
                rest.size() == 1 ? Container.mountedFile(environment) : Optional.of(Path.of(rest.getLast()));
        try {
            if (check) {
                file = rest.size() == 1 ? StartArguments.defaultFile(environment) : file;
                ServerConfig config = ConfigLoader.check(file, environment, ConfigMain::checkReferencedFiles);
                ExposureWarning.of(config).forEach(warning -> System.err.println("warning: " + warning.line()));
                if (!checkSignIn(config)) {
                    return EXIT_USAGE;
                }
                System.out.println(
                        (rest.size() == 1 ? file.map(Path::toString).orElse("environment") : rest.get(1)) + ": ok");
            } else {
                List<Setting> settings = ConfigLoader.settings(file, environment);
                settings.forEach(setting -> System.out.println(
                        setting.key() + " = " + setting.value() + (origin ? "  # " + setting.origin() : "")));
            }
            return EXIT_OK;
        } catch (ConfigException e) {
            RouterMain.printProblems(e, System.err::println);
            return EXIT_USAGE;
        }
    }

    /** Returns false if the mail relay is not usable, or if a provider contradicts the configuration. An unreachable provider may work on the routers' machines. */
    private static boolean checkSignIn(ServerConfig config) {
        List<Finding> findings = new ArrayList<>(SignInCheck.examine(config));
        findings.addAll(MailCheck.examine(config));
        for (Finding finding : findings) {
            String level = switch (finding.level()) {
                case OK -> "note: ";
                case WARN -> "warning: ";
                case FAIL -> "error: CONFIG ";
            };
            System.err.println(level + finding.detail() + (finding.advice().isEmpty() ? "" : "; " + finding.advice()));
        }
        return findings.stream().noneMatch(finding -> finding.level() == Finding.Level.FAIL);
    }

    /** Validates the files that the configuration refers to. */
    private static void checkReferencedFiles(ServerConfig config, BiConsumer<String, String> problem) {
        CertificateCheck.check(config, problem);
        OperatorList.fault(config).ifPresent(fault -> problem.accept("access.operators-file", fault));
        config.access()
                .issuers()
                .forEach(issuer -> issuer.fileFault().ifPresent(fault -> problem.accept("access.issuers", fault)));
    }
}
