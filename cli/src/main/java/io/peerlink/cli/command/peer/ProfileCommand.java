package io.peerlink.cli.command.peer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.output.ChatTables;
import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.client.Chat;
import io.peerlink.client.Profile;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink profile}. */
@Command(name = "profile", header = "Show or change your directory entry, and hide your presence.")
public final class ProfileCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        return show(null);
    }

    @Command(header = "Show a peer's profile (default: your own).")
    int show(@Parameters(arity = "0..1", paramLabel = "PEER") @Nullable String peer) throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            Chat chat = task.client().chat();
            String name = peer == null ? task.client().name() : peer;
            Optional<Profile> profile = task.await(chat.profile(name));
            OutputFormat format = task.printer().format();
            if (name.equalsIgnoreCase(task.client().name())) {
                task.printer()
                        .print(ChatTables.ownProfile(
                                task.client().name(), profile, task.await(chat.isPresenceHidden()), format));
            } else {
                task.printer()
                        .print(ChatTables.profile(
                                profile.orElseThrow(() -> new CliException(
                                        ExitCode.NOT_FOUND, "UNKNOWN_NAME", "no profile for " + name, "")),
                                format));
            }
        });
    }

    @Command(header = "Replace your profile, or change only its listing. A new one is listed.")
    int set(
            @Option(names = "--display-name", paramLabel = "TEXT", description = "up to 64 characters") @Nullable String displayName,
            @Option(names = "--description", paramLabel = "TEXT", description = "up to 1000 characters") @Nullable String description,
            @Option(names = "--tag", paramLabel = "TAG", split = ",", description = "up to 16 tags") @Nullable List<String> tags,
            @Option(
                            names = "--listed",
                            negatable = true,
                            description = "whether searches find the profile (default: unchanged)")
                    @Nullable Boolean listed)
            throws Exception {
        boolean onlyListing = listed != null && displayName == null && description == null && tags == null;
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            Chat chat = task.client().chat();
            String name = task.client().name();
            Profile given = new Profile(
                    name,
                    Objects.requireNonNullElse(displayName, ""),
                    Objects.requireNonNullElse(description, ""),
                    Objects.requireNonNullElse(tags, List.of()),
                    true);
            Profile wanted = onlyListing ? task.await(chat.profile(name)).orElse(given) : given;
            task.await(
                    listed == null
                            ? chat.setProfile(wanted.displayName(), wanted.description(), wanted.tags())
                            : chat.setProfile(wanted.displayName(), wanted.description(), wanted.tags(), listed));
            boolean found = listed != null
                    ? listed
                    : task.await(chat.profile(name)).map(Profile::listed).orElse(false);
            task.printer().print(new OutputEvent.Changed(found ? EventType.LISTED : EventType.UNLISTED, name, ""));
        });
    }

    @Command(header = "Remove yourself from the directory.")
    int remove() throws Exception {
        return change(EventType.UNLISTED, Chat::removeProfile);
    }

    @Command(name = "hide-presence", header = "Hide your presence and typing from other peers.")
    int hidePresence() throws Exception {
        return change(EventType.HID_PRESENCE_OF, chat -> chat.hidePresence(true));
    }

    @Command(name = "show-presence", header = "Let other peers see your presence and typing.")
    int showPresence() throws Exception {
        return change(EventType.SHOWED_PRESENCE_OF, chat -> chat.hidePresence(false));
    }

    private int change(EventType done, Function<Chat, CompletableFuture<Void>> change) throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            task.await(change.apply(task.client().chat()));
            task.printer().print(new OutputEvent.Changed(done, task.client().name(), ""));
        });
    }
}
