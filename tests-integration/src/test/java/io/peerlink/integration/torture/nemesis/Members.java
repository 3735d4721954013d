package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.client.identity.Identity;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes membership changes as an operator would, and retries them until they succeed. */
public final class Members {
    /** The operator that signs the changes. The routers' configuration lists it. */
    public static final Identity OPERATOR = Identity.generate("nemesis");

    private static final Duration CALL_LIMIT = Duration.ofSeconds(20);

    private Members() {}

    /** Returns an id that the cluster has never used, because ids cannot be reused. */
    static String freshId(Stage stage) {
        int number = 1;
        while (Files.exists(stage.cluster().directory().resolve("n" + number + ".conf"))) {
            number++;
        }
        return "n" + number;
    }

    static RouterAddress address(LocalRouter router) {
        return new RouterAddress(router.id(), router.clientAddress(), router.raftAddress(), router.isListener());
    }

    /** Starts a router with {@code --join}, and waits until it responds. */
    static void join(Stage stage, LocalRouter newcomer) {
        newcomer.join();
        Waiting.until(
                newcomer.id() + " answers",
                Stage.RECOVERY_LIMIT,
                () -> stage.cluster().info(newcomer, false).isPresent());
    }

    /** Returns true if the router has applied everything that the leader has committed. */
    static boolean hasCaughtUp(Stage stage, LocalRouter router) {
        return stage.cluster()
                .leader()
                .flatMap(leader -> stage.cluster().info(leader, false))
                .flatMap(leader -> stage.cluster()
                        .info(router, false)
                        .filter(info -> info.log().applied() >= leader.log().committed()))
                .isPresent();
    }

    /** Retries a change until it succeeds. While routers are being killed, a response can be lost or a request temporarily refused. */
    static void retryUntilDone(List<String> servers, Consumer<ClusterAdmin> change) {
        ClusterAdmin admin = new ClusterAdmin(servers, CALL_LIMIT, RouterTrust.plainText(), Optional.of(OPERATOR));
        Outcome outcome = new Outcome();
        if (!Waiting.isMetWithin(Stage.RECOVERY_LIMIT, () -> outcome.of(() -> change.accept(admin)))) {
            throw new IllegalStateException("the members do not change: " + outcome.refusal);
        }
    }

    /** The result of the last attempt. */
    private static final class Outcome {
        private Optional<PeerLinkException> refusal = Optional.empty();

        private boolean of(Runnable attempt) {
            try {
                attempt.run();
                return true;
            } catch (PeerLinkException e) {
                refusal = Optional.of(e);
                return false;
            }
        }
    }
}
