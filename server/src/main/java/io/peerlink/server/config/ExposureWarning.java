package io.peerlink.server.config;

import java.util.ArrayList;
import java.util.List;

/** A valid setting that exposes more, or permits less, than an operator is likely to intend. */
public record ExposureWarning(String problem, String advice) {
    /** Returns the warnings that startup, {@code config check} and {@code doctor} report. Resolves host names. */
    public static List<ExposureWarning> of(ServerConfig config) {
        List<ExposureWarning> warnings = new ArrayList<>();
        if (config.development() && config.web().port() > 0 && !config.needsOperator()) {
            warnings.add(new ExposureWarning(
                    "development mode: anyone who reaches the web port can administer the cluster",
                    "do not expose this router through a proxy or tunnel"));
        }
        if (config.development()
                && !config.servesOnlyLoopback()
                && config.registration() == ServerConfig.Registration.OPEN) {
            warnings.add(new ExposureWarning(
                    "development mode: this router is open to anyone who reaches its ports, who can register a name and send messages",
                    "publish the ports only on 127.0.0.1"));
        }
        if (config.declaresProxy() && config.registration() == ServerConfig.Registration.OPEN) {
            warnings.add(new ExposureWarning(
                    "registration is open behind a proxy, so anyone who reaches the proxy can register a name",
                    "set access.registration = invite unless that is intended"));
        }
        if (config.declaresProxy() && !config.listsOperators()) {
            warnings.add(new ExposureWarning(
                    "a router behind a proxy needs an operator for every administrative call, but none is listed",
                    "run peerlink operator init, and list the key in access.operators-file"));
        }
        return warnings;
    }

    /** Returns the problem and the advice on one line. */
    public String line() {
        return problem + "; " + advice;
    }
}
