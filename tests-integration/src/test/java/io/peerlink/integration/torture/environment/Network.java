package io.peerlink.integration.torture.environment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bridge with network namespaces: one for each router, a spare for an added router, and one for all clients. Classic BPF filters on a
 * {@code tc} clsact hook drop and count packets. Most kernels with veth support this, without nftables or netem.
 */
public final class Network implements AutoCloseable {
    private static final String INTERFACE = "eth0";
    private static final Pattern OVERLIMITS = Pattern.compile("overlimits ([0-9]+)");
    private static final Pattern DROPPED = Pattern.compile("dropped ([0-9]+)");
    private static final int CLIENTS = 200;
    private static final int HARNESS = 254;
    private static final int SUBNETS = 50;

    private final String subnet;
    private final String bridge = Leftovers.name("b");
    private final int routers;

    private Network(String subnet, int routers) {
        this.subnet = subnet;
        this.routers = routers;
    }

    /** Returns the reason why this machine cannot create a network, or empty if it can. */
    static Optional<String> obstacle() {
        return Command.obstacle("ip", "tc", "nsenter")
                .or(() -> Command.succeeds("ip", "netns", "list")
                        ? Optional.empty()
                        : Optional.of("there are no network namespaces"));
    }

    /** Creates a network for this many routers and a spare. */
    static Network make(int routers) {
        removeLeftovers();
        Network network = new Network(freeSubnet(), routers);
        try {
            network.build();
        } catch (RuntimeException e) {
            network.close();
            throw e;
        }
        return network;
    }

    private static String freeSubnet() {
        String taken = Command.run("ip", "-o", "addr") + Command.run("ip", "route");
        long first = ProcessHandle.current().pid() % SUBNETS;
        for (long i = 0; i < SUBNETS; i++) {
            String subnet = "10.213." + (100 + (first + i) % SUBNETS) + ".";
            if (!taken.contains(subnet)) {
                return subnet;
            }
        }
        throw new IllegalStateException("no free subnet");
    }

    private static void removeLeftovers() {
        words(Command.run("ip", "netns", "list"))
                .filter(Leftovers::isOfDeadRun)
                .forEach(name -> Command.succeeds("ip", "netns", "del", name));
        // Also remove the host ends of veth pairs whose namespace still lingers.
        words(Command.run("ip", "-o", "link").replace('@', ' ').replace(':', ' '))
                .filter(Leftovers::isOfDeadRun)
                .forEach(name -> Command.succeeds("ip", "link", "del", name));
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split("\\s+"));
    }

    private void build() {
        Command.run("ip", "link", "add", bridge, "type", "bridge");
        Command.run("ip", "addr", "add", subnet + HARNESS + "/24", "dev", bridge);
        Command.run("ip", "link", "set", bridge, "up");
        for (int number : numbers()) {
            String namespace = namespace(number);
            String outer = Leftovers.name("v" + number);
            Command.run("ip", "netns", "add", namespace);
            Command.run("ip", "link", "add", outer, "type", "veth", "peer", "name", INTERFACE, "netns", namespace);
            Command.run("ip", "link", "set", outer, "master", bridge, "up");
            Command.run("ip", "-n", namespace, "addr", "add", subnet + number + "/24", "dev", INTERFACE);
            Command.run("ip", "-n", namespace, "link", "set", INTERFACE, "up");
            Command.run("ip", "-n", namespace, "link", "set", "lo", "up");
            Command.run("tc", "-n", namespace, "qdisc", "add", "dev", INTERFACE, "clsact");
        }
    }

    private List<Integer> numbers() {
        List<Integer> numbers = new ArrayList<>();
        for (int number = 1; number <= routers + 1; number++) {
            numbers.add(number);
        }
        numbers.add(CLIENTS);
        return numbers;
    }

    private static String namespace(int number) {
        return Leftovers.name("n" + number);
    }

    /**
     * Avoids {@code ip netns exec}, which copies all mounts. A simulated power cut cannot remount a disk that is still mounted elsewhere.
     */
    private static List<String> enter(int number) {
        return List.of("nsenter", "--net=/run/netns/" + namespace(number));
    }

    /** Returns the command prefix for a router's namespace. Routers are numbered from 0, and the spare is last. */
    List<String> enterRouter(int place) {
        return enter(place + 1);
    }

    List<String> enterClients() {
        return enter(CLIENTS);
    }

    String harnessHost() {
        return subnet + HARNESS;
    }

    String routerHost(int place) {
        return subnet + (place + 1);
    }

    public String clientHost() {
        return subnet + CLIENTS;
    }

    /** Drops incoming packets from these hosts. */
    public void dropIncoming(String host, Collection<String> from) {
        filter(host, "ingress", Filters.dropAddresses(Filters.SOURCE, from));
    }

    /** Drops outgoing packets to these hosts. */
    public void mute(String host, Collection<String> to) {
        filter(host, "egress", Filters.dropAddresses(Filters.DESTINATION, to));
    }

    /** Drops a percentage of all incoming packets. */
    public void lose(String host, int percent) {
        filter(host, "ingress", Filters.dropSome(percent));
    }

    private static void filter(String host, String direction, String program) {
        Command.run(
                "tc",
                "-n",
                namespaceOf(host),
                "filter",
                "add",
                "dev",
                INTERFACE,
                direction,
                "bpf",
                "da",
                "bytecode",
                program);
    }

    private static String namespaceOf(String host) {
        return namespace(Integer.parseInt(host.substring(host.lastIndexOf('.') + 1)));
    }

    /** Limits the outgoing rate in kbit/s. Packets that would wait more than half a second are dropped. */
    public void slowDown(String host, int kilobits) {
        Command.run(
                "tc",
                "-n",
                namespaceOf(host),
                "qdisc",
                "add",
                "dev",
                INTERFACE,
                "root",
                "tbf",
                "rate",
                kilobits + "kbit",
                "burst",
                "16kb",
                "latency",
                "500ms");
    }

    /** Returns the number of packets that the rate limit has delayed. */
    public long delayed(String host) {
        Matcher counter = OVERLIMITS.matcher(
                Command.run("tc", "-s", "-n", namespaceOf(host), "qdisc", "show", "dev", INTERFACE, "root"));
        return counter.find() ? Long.parseLong(counter.group(1)) : 0;
    }

    /** Removes the rate limit. */
    public void speedUp(String host) {
        Command.run("tc", "-n", namespaceOf(host), "qdisc", "del", "dev", INTERFACE, "root");
    }

    /** Limits the rate towards a host in kbit/s, with a queue of 100 ms. */
    public void narrow(String host, int kilobits) {
        Command.run(
                "tc",
                "qdisc",
                "add",
                "dev",
                outerEnd(host),
                "root",
                "tbf",
                "rate",
                kilobits + "kbit",
                "burst",
                "16kb",
                "latency",
                "100ms");
    }

    /** Returns the number of packets that {@link #narrow} has delayed. */
    public long delayedTowards(String host) {
        Matcher counter = OVERLIMITS.matcher(Command.run("tc", "-s", "qdisc", "show", "dev", outerEnd(host), "root"));
        return counter.find() ? Long.parseLong(counter.group(1)) : 0;
    }

    public void widen(String host) {
        Command.run("tc", "qdisc", "del", "dev", outerEnd(host), "root");
    }

    private static String outerEnd(String host) {
        return Leftovers.name("v" + host.substring(host.lastIndexOf('.') + 1));
    }

    /** Removes the filters. The drop counts are kept. */
    public void open(String host) {
        for (String direction : List.of("ingress", "egress")) {
            Command.run("tc", "-n", namespaceOf(host), "filter", "del", "dev", INTERFACE, direction);
        }
    }

    /** Returns the total number of packets dropped at this host. */
    public long dropped(String host) {
        Matcher counter = DROPPED.matcher(
                Command.run("tc", "-s", "-n", namespaceOf(host), "qdisc", "show", "dev", INTERFACE, "clsact"));
        return counter.find() ? Long.parseLong(counter.group(1)) : 0;
    }

    /** Removes the network. Call it after all its processes have exited. */
    @Override
    public void close() {
        for (int number : numbers()) {
            Command.succeeds("ip", "link", "del", Leftovers.name("v" + number));
            Command.succeeds("ip", "netns", "del", namespace(number));
        }
        Command.succeeds("ip", "link", "del", bridge);
    }
}
