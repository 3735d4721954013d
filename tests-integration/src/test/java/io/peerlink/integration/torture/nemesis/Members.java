package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.client.identity.Identity;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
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
        awaitAnswer(stage, newcomer);
    }

    /** Starts an additional router at the spare place. In a run with listeners, every second one is a listener. */
    static LocalRouter joinSpare(Stage stage, Random random) {
        List<LocalRouter> before = stage.cluster().routers();
        boolean listener = before.stream().anyMatch(LocalRouter::isListener) && random.nextBoolean();
        LocalRouter added = ClusterInternals.prepareRouter(
                stage.cluster(),
                freshId(stage),
                stage.ground().sparePlace(before.get(before.size() - 1).place()).asListener(listener));
        join(stage, added);
        return added;
    }

    static void awaitAnswer(Stage stage, LocalRouter newcomer) {
        Waiting.until(
                newcomer.id() + " answers",
                Stage.RECOVERY_LIMIT,
                () -> stage.cluster().info(newcomer).isPresent());
    }

    /** Treats UNKNOWN_ROUTER as success: an earlier attempt removed the router, but its response was lost. */
    static void remove(ClusterAdmin admin, LocalRouter router) {
        try {
            admin.remove(router.id());
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.UNKNOWN_ROUTER) {
                throw e;
            }
        }
    }

    static void checkpoint(Stage stage, LocalRouter router) {
        retryUntilDone(stage.cluster().servers(), admin -> admin.checkpoint(router.clientAddress()));
    }

    /** Returns true if the router has applied everything that the leader has committed. */
    static boolean hasCaughtUp(Stage stage, LocalRouter router) {
        return stage.cluster()
                .leader()
                .flatMap(leader -> stage.cluster().info(leader))
                .flatMap(leader -> stage.cluster()
                        .info(router)
                        .filter(info -> info.log().applied() >= leader.log().committed()))
                .isPresent();
    }

    /** Retries a change until it succeeds. While routers are being killed, a response can be lost or a request temporarily refused. */
    static void retryUntilDone(List<String> servers, Consumer<ClusterAdmin> change) {
        List<PeerLinkException> refusals = new ArrayList<>();
        if (!Waiting.isMetWithin(
                Stage.RECOVERY_LIMIT,
                () -> tryOnce(servers, change).map(refusals::add).isEmpty())) {
            throw new IllegalStateException("the members do not change: " + refusals.get(refusals.size() - 1));
        }
    }

    /** Makes one attempt, and returns its failure. */
    static Optional<PeerLinkException> tryOnce(List<String> servers, Consumer<ClusterAdmin> change) {
        try {
            change.accept(new ClusterAdmin(servers, CALL_LIMIT, RouterTrust.plainText(), Optional.of(OPERATOR)));
            return Optional.empty();
        } catch (PeerLinkException e) {
            return Optional.of(e);
        }
    }
}
