package io.peerlink.integration.torture.environment;

import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.integration.torture.plant.Rules;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The infrastructure of a run. By default, processes use loopback and the run's directory. Namespaces, disks, proxies and clocks are added
 * if a fault needs them and this machine supports them. A missing facility disables only the faults that need it.
 */
public final class Environment implements AutoCloseable {
    /** The address that a router binds without a namespace, and always behind a proxy. */
    public static final String BOUND_HOST = RouterPlacement.LOOPBACK.host();
    /** The address that a router's proxy binds without a namespace. */
    private static final String KNOWN_HOST = "127.0.0.2";
    /** The environment variable for {@code bind-host}. */
    private static final String BIND_HOST = "PEERLINK_BIND_HOST";

    private final Map<Need, String> missing = new EnumMap<>(Need.class);
    private final int routers;
    private final Path runDirectory;
    /** True if the routers are reachable only through their proxies. */
    private boolean proxied;

    private boolean cutsLinks;
    private @Nullable Clocks clocks;
    private @Nullable Network network;
    private @Nullable Disk disk;
    private @Nullable Disk small;

    /** The facilities that a fault may need. */
    public enum Need {
        /** Routers and clients in network namespaces. */
        NETWORK,
        /** A separate file system for all routers' data. */
        DISK,
        /** A proxy at each router's advertised addresses, for clients and for the other routers. */
        PROXY,
        /** Routers whose wall clocks can be set. */
        CLOCKS,
        /** Routers whose links to each other can be cut. */
        LINKS
    }

    private Environment(int routers, Path runDirectory) {
        this.routers = routers;
        this.runDirectory = runDirectory;
    }

    /** Sets up the needed facilities that this machine supports. */
    public static Environment setUp(Set<Need> needs, int routers, Path runDirectory) {
        Environment ground = new Environment(routers, runDirectory);
        for (Need need : needs) {
            try {
                ground.make(need);
            } catch (IllegalStateException e) {
                ground.missing.put(need, String.valueOf(e.getMessage()));
            }
        }
        return ground;
    }

    private void make(Need need) {
        Optional<String> obstacle = switch (need) {
            case NETWORK -> Network.obstacle();
            case DISK -> Disk.obstacle();
            case PROXY -> loopbackObstacle();
            case CLOCKS, LINKS -> Optional.empty();
        };
        if (obstacle.isPresent()) {
            missing.put(need, obstacle.get());
            return;
        }
        switch (need) {
            case NETWORK -> network = Network.make(routers);
            case DISK -> disk = Disk.image(runDirectory.resolve("disk.img"));
            case PROXY -> proxied = true;
            case CLOCKS -> clocks = new Clocks(runDirectory);
            case LINKS -> cutsLinks = true;
        }
    }

    /** Checks for a second loopback address. A proxy and its router use the same ports on different addresses. */
    private static Optional<String> loopbackObstacle() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getByName(KNOWN_HOST))) {
            return probe.isBound() ? Optional.empty() : Optional.of(KNOWN_HOST + " takes no listener");
        } catch (IOException e) {
            return Optional.of("there is no " + KNOWN_HOST + ": " + e.getMessage());
        }
    }

    /** Returns the reason why a facility is unavailable, or empty if it is available. */
    public Optional<String> obstacle(Need need) {
        boolean there = switch (need) {
            case NETWORK -> network != null;
            case DISK -> disk != null;
            case PROXY -> proxied;
            case CLOCKS -> clocks != null;
            case LINKS -> cutsLinks;
        };
        return there ? Optional.empty() : Optional.of(missing.getOrDefault(need, "not asked for"));
    }

    /** Returns the network, which must be available. */
    public Network network() {
        if (network == null) {
            throw new IllegalStateException("no network was made");
        }
        return network;
    }

    /** Returns the disk with all routers' data, which must be available. */
    public Disk disk() {
        if (disk == null) {
            throw new IllegalStateException("no disk was made");
        }
        return disk;
    }

    /** Creates a small in-memory disk. The previous one must be closed. */
    public Disk smallDisk(long bytes) {
        Disk made = Disk.small(bytes);
        small = made;
        return made;
    }

    /** Returns the placement of a router, numbered from 0. A router behind a proxy advertises that host, and binds another. */
    public RouterPlacement place(int number, Map<String, String> environment) {
        Map<String, String> whole = new HashMap<>(environment);
        if (proxied) {
            whole.put(BIND_HOST, BOUND_HOST);
        }
        if (clocks != null) {
            whole.putAll(clocks.environment(number));
        }
        if (cutsLinks) {
            whole.put("TORTURE_LINKS", linkSwitches().toString());
        }
        return place(number, proxied ? KNOWN_HOST : BOUND_HOST, whole);
    }

    private RouterPlacement place(int number, String loopbackHost, Map<String, String> environment) {
        return network == null
                ? new RouterPlacement(loopbackHost, List.of(), environment)
                : new RouterPlacement(network.routerHost(number), network.enterRouter(number), environment);
    }

    /**
     * Returns a placement for one additional router, based on an existing one but without a proxy. Only one such placement can be in use at
     * a time.
     */
    public RouterPlacement sparePlace(RouterPlacement like) {
        Map<String, String> environment = new HashMap<>(like.environment());
        environment.remove(BIND_HOST);
        return place(routers, BOUND_HOST, environment);
    }

    /** Returns the address at which the routers reach the harness. */
    public String harnessHost() {
        return network == null ? BOUND_HOST : network.harnessHost();
    }

    /** Byteman rules that all routers need. */
    public List<Path> routerRules() {
        List<Path> rules = new ArrayList<>();
        if (clocks != null) {
            rules.add(Rules.script("clock.btm"));
        }
        if (cutsLinks) {
            rules.add(Rules.script("links.btm"));
        }
        return rules;
    }

    /** Returns the directory of the files that control {@code links.btm}. */
    public Path linkSwitches() {
        return runDirectory.toAbsolutePath();
    }

    /** Returns the command prefix that runs a client in its namespace. */
    public List<String> clientPrefix() {
        return network == null ? List.of() : network.enterClients();
    }

    /** Returns the directory with the routers' configuration, data and logs. */
    public Path clusterDirectory() {
        return disk == null ? runDirectory.resolve("cluster") : disk.directory().resolve("cluster");
    }

    /** Removes the facilities, and keeps the logs. Call it after all processes of the run have exited. */
    @Override
    public void close() {
        if (small != null) {
            small.close();
            small = null;
        }
        if (network != null) {
            network.close();
            network = null;
        }
        if (disk != null) {
            try {
                RouterFiles.copy(clusterDirectory(), runDirectory.resolve("cluster"));
            } finally {
                disk.close();
                disk = null;
            }
        }
    }
}
