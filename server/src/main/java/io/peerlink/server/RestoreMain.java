package io.peerlink.server;

import io.peerlink.server.backup.Restore;
import io.peerlink.server.backup.RestoreException;
import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Implements {@code bin/peerlink-server restore DIR [-c FILE] [--other-cluster] [--hold]}, which restores a backup into a data directory. */
final class RestoreMain {
    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_NOT_FOUND = 3;
    private static final int EXIT_CONFLICT = 4;
    private static final String OTHER_CLUSTER = "--other-cluster";

    private RestoreMain() {}

    static int run(List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        boolean otherCluster = rest.remove(OTHER_CLUSTER);
        boolean hold = rest.remove("--hold");
        if (rest.size() != 1 && (rest.size() != 3 || !rest.get(1).equals("-c"))) {
            System.err.println("error: USAGE peerlink-server restore DIR [-c FILE] [" + OTHER_CLUSTER + "] [--hold]");
            return EXIT_USAGE;
        }
        try {
            Optional<Path> file =
                    rest.size() == 1 ? StartArguments.defaultFile(System.getenv()) : Optional.of(Path.of(rest.get(2)));
            ServerConfig config = ConfigLoader.load(file, System.getenv());
            Restore.Restored restored = Restore.run(config, Path.of(rest.get(0)), otherCluster, hold);
            System.out.println("restored router " + config.routerId() + " of cluster " + config.clusterId()
                    + " at index " + restored.position().index() + " of term "
                    + restored.position().term() + ", digest " + restored.digest());
            printConsequences(restored);
            if (hold) {
                System.out.println("schedules and webhooks are on hold until you run: peerlink admin release");
            }
            return EXIT_OK;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> System.err.println("error: CONFIG " + problem));
            return EXIT_USAGE;
        } catch (RestoreException e) {
            System.err.println("error: " + e.kind() + " " + e.getMessage());
            return switch (e.kind()) {
                case NO_BACKUP -> EXIT_NOT_FOUND;
                case CONFLICT -> EXIT_CONFLICT;
                case UNREADABLE, DAMAGED -> EXIT_FAILED;
            };
        } catch (AccessDeniedException e) {
            System.err.println("error: FAILED permission denied: cannot write " + e.getFile());
            System.err.println(
                    "hint: run the restore as the router's user, who must own the parent directory of data-dir"
                            + " (install -d -o)");
            return EXIT_FAILED;
        } catch (IOException | RuntimeException e) {
            System.err.println("error: FAILED " + e);
            return EXIT_FAILED;
        }
    }

    private static void printConsequences(Restore.Restored restored) {
        if (restored.voidedLinks() > 0) {
            System.out.println("voided all " + restored.voidedLinks()
                    + " sign-in links of the backup; create new ones with: peerlink admin sign-in-link");
        }
        System.out.print("""
                everything after %s is undone:
                  later messages, users and sign-ins are lost
                  ended sign-ins, revoked tokens, replaced keys, and used or revoked invites work again
                  suspended, locked, erased, banned and removed peers are back
                  retracted messages, deleted groups and removed webhooks are back
                  cancelled and sent schedules are pending again
                repeat those changes before you admit clients; see "Restore" in docs/operating.md
                """.formatted(restored.stateAt().truncatedTo(ChronoUnit.SECONDS)));
    }
}
