package io.peerlink.server;

import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.server.raft.storage.VoteRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Implements {@code bin/peerlink-server repair-vote --term N [-c FILE]}, which replaces a stopped router's lost vote. */
final class RepairVoteMain {
    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    private RepairVoteMain() {}

    static int run(List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        Optional<Path> file = take(rest, "-c").map(Path::of).or(() -> StartArguments.defaultFile(System.getenv()));
        Optional<Long> term =
                take(rest, "--term").filter(text -> text.matches("[0-9]{1,9}")).map(Long::valueOf);
        if (term.isEmpty() || !rest.isEmpty()) {
            System.err.println("error: USAGE peerlink-server repair-vote --term N [-c FILE]");
            System.err.println(
                    "hint: N is the highest term of any router; peerlink-server doctor prints that of a stopped router");
            return EXIT_USAGE;
        }
        try {
            ServerConfig config = ConfigLoader.load(file, System.getenv());
            boolean repaired = new VoteRepair(StoredData.of(config)).repair(term.get());
            System.out.println("the vote of router " + config.routerId()
                    + (repaired ? " is repaired" : " is intact; nothing was changed"));
            return EXIT_OK;
        } catch (ConfigException e) {
            RouterMain.printProblems(e, System.err::println);
            return EXIT_USAGE;
        } catch (IllegalArgumentException e) {
            System.err.println("error: USAGE " + e.getMessage());
            return EXIT_USAGE;
        } catch (IOException | RuntimeException e) {
            System.err.println("error: FAILED " + e);
            return EXIT_FAILED;
        }
    }

    /** Removes an option from the arguments, and returns its value. */
    private static Optional<String> take(List<String> arguments, String option) {
        int at = arguments.indexOf(option);
        if (at < 0 || at + 1 == arguments.size()) {
            return Optional.empty();
        }
        arguments.remove(at);
        return Optional.of(arguments.remove(at));
    }
}
