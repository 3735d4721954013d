package io.peerlink.cli.command.peer;

import io.peerlink.client.GroupSettings;
import io.peerlink.client.QueueUpdate;
import io.peerlink.text.Durations;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --retention} of groups and queues. */
final class RetentionOption {
    private boolean given;
    private Optional<Duration> time = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    @Option(
            names = "--retention",
            paramLabel = "TIME|default",
            description = "how long delivered messages or finished jobs are kept, such as 30d")
    void set(String value) {
        given = true;
        time = Durations.parse(value);
        if (time.isEmpty() && !value.equalsIgnoreCase("default")) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(),
                    "--retention needs a time such as 30d, or default, not '" + value + "'");
        }
    }

    boolean isGiven() {
        return given;
    }

    /** Returns empty for the routers' default. */
    Optional<Duration> time() {
        return time;
    }

    GroupSettings applyTo(GroupSettings settings) {
        return given ? time.map(settings::withRetention).orElseGet(settings::withDefaultRetention) : settings;
    }

    QueueUpdate applyTo(QueueUpdate update) {
        return given ? time.map(update::withRetention).orElseGet(update::withDefaultRetention) : update;
    }
}
