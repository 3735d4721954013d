package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import io.peerlink.server.config.ServerConfig.Access;
import io.peerlink.server.config.ServerConfig.Connections;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.config.ServerConfig.Http;
import io.peerlink.server.config.ServerConfig.Limits;
import io.peerlink.server.config.ServerConfig.PemFiles;
import io.peerlink.server.config.ServerConfig.Raft;
import io.peerlink.server.config.ServerConfig.Registration;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.config.ServerConfig.Tls;
import io.peerlink.server.config.ServerConfig.TlsVersion;
import io.peerlink.server.config.ServerConfig.Web;
import io.peerlink.statemachine.MemoryBudget;
import io.peerlink.text.Durations;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a merged configuration tree to records, and reports every value that has the wrong type or is out of range. */
final class ConfigReader {
    private static final Pattern ID = ServerConfig.ID;
    /** Matches a host name, an IPv4 address or an IPv6 address. */
    private static final Pattern HOST = Pattern.compile(
            "[A-Za-z0-9_]([A-Za-z0-9._-]{0,253})|\\[?[0-9a-fA-F.]*:[0-9a-fA-F:.]+(%[A-Za-z0-9._-]+)?]?");

    private static final Pattern ORIGIN =
            Pattern.compile("\\*|[a-z][a-z0-9+.-]*://([a-z0-9._-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?/?");
    static final Pattern BASE_URL = Pattern.compile("https?://([a-z0-9._-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?/?");
    private static final Pattern WEBHOOK_ORIGIN = Pattern.compile("https://\\*|" + BASE_URL.pattern());
    private static final Pattern NUMBER = Pattern.compile("[0-9.\\s]+");
    private static final List<String> ROUTER_KEYS = List.of("id", "client", "raft", "role");
    private static final List<String> TLS_FILES =
            List.of("tls.certificate", "tls.key", "tls.ca", "tls.raft.certificate", "tls.raft.key", "tls.raft.ca");
    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;

    private final Config config;
    private final Config defaults;
    private final Set<String> unresolved;
    private final List<String> problems;

    /**
     * @param config the tree under {@code peerlink}, including defaults
     * @param defaults the same tree with only the defaults
     * @param unresolved the keys whose value is unknown because of an earlier problem; no further problems are reported for them
     * @param problems the list to which problems are added
     */
    ConfigReader(Config config, Config defaults, Set<String> unresolved, List<String> problems) {
        this.config = config;
        this.defaults = defaults;
        this.unresolved = unresolved;
        this.problems = problems;
    }

    ServerConfig read() {
        String routerId = id("router-id");
        List<RouterAddress> routers = routers();
        if (!routers.isEmpty()
                && routers.stream().noneMatch(router -> router.id().equals(routerId))) {
            problem("router-id", "\"" + routerId + "\" is not listed in routers");
        }
        String clusterId = id("cluster-id");
        Path dataDir = directory("data-dir");
        Web web = web();
        ServerConfig read = new ServerConfig(
                routerId,
                clusterId,
                dataDir,
                bytes("disk-free-min", 0, 1024L * 1024 * 1024 * MIB),
                routers,
                host("bind-host", true),
                new Http(host("http.bind", false), (int) number("http.port", 0, 65_535)),
                web,
                raft(),
                limits(),
                connections(),
                access(),
                retention(!entries("access.issuers").isEmpty()),
                webhooks(),
                new NotificationReader(this).read(web),
                backups(dataDir),
                value("join-when-empty", key -> StrictValues.flag(config, key), false, "true or false"),
                value("prefer-listeners", key -> StrictValues.flag(config, key), false, "true or false"),
                value("search.enabled", key -> StrictValues.flag(config, key), true, "true or false"),
                duration("tick", Duration.ofMillis(100), Duration.ofMinutes(1)),
                duration("shutdown.drain", Duration.ofMillis(100), Duration.ofMinutes(10)),
                tls(),
                value("insecure", key -> StrictValues.flag(config, key), false, "true or false"),
                value("development", key -> StrictValues.flag(config, key), false, "true or false"));
        // The listen addresses are unreliable if the configuration has other problems.
        if (problems.isEmpty() && read.tls().isEmpty() && !read.insecure() && read.listensBeyondLoopback()) {
            problem(
                    "insecure",
                    "is false and TLS is not configured, but this router would listen beyond loopback, on "
                            + Stream.of(read.self().client(), read.self().raft())
                                    .map(read::bindHost)
                                    .distinct()
                                    .collect(Collectors.joining(" and "))
                            + ": set peerlink.tls (\"peerlink tls init\" creates certificates), or set insecure ="
                            + " true on a trusted network");
        }
        return read;
    }

    private Web web() {
        List<String> origins = texts("web.origins", ORIGIN, "an origin such as https://app.example.com, or *");
        List<String> urls = texts("web.urls", BASE_URL, "a URL without a path, such as https://n1.example.com:7421");
        return new Web(
                (int) number("web.port", 0, 65_535),
                origins.stream().map(ConfigReader::normalizeOrigin).toList(),
                texts("web.hosts", HOST, "a host name without a port"),
                urls.stream().map(ConfigReader::normalizeOrigin).distinct().toList(),
                value("web.chat", key -> StrictValues.flag(config, key), true, "true or false"));
    }

    private ServerConfig.Webhooks webhooks() {
        return new ServerConfig.Webhooks(
                texts(
                                "webhooks.allow",
                                WEBHOOK_ORIGIN,
                                "an origin without a path, such as https://hooks.example.com, or https://*")
                        .stream()
                        .map(ConfigReader::normalizeOrigin)
                        .toList(),
                addressRanges("webhooks.private-networks"),
                duration("webhooks.timeout", Duration.ofMillis(100), Duration.ofMinutes(1)),
                (int) number("webhooks.max", 1, 100_000));
    }

    private ServerConfig.Backups backups(Path dataDir) {
        Optional<Path> dir = Optional.of(path("backups.dir"))
                .filter(named -> !named.toString().isEmpty());
        Path data = dataDir.toAbsolutePath().normalize();
        if (dir.isPresent() && dir.get().toAbsolutePath().normalize().startsWith(data)) {
            problem("backups.dir", "must be outside data-dir, preferably on another disk");
        }
        return new ServerConfig.Backups(
                dir,
                duration("backups.interval", Duration.ofSeconds(1), Duration.ofDays(365)),
                duration("backups.offset", Duration.ZERO, Duration.ofDays(365)),
                (int) number("backups.keep", 1, 10_000),
                isSet("backups.keep"));
    }

    /** Browsers omit the default port and the final slash from an origin. */
    static String normalizeOrigin(String origin) {
        return origin.replaceFirst("/$", "")
                .replaceFirst("^(http:.*):80$", "$1")
                .replaceFirst("^(https:.*):443$", "$1");
    }

    /** Reads a list of strings that must match a pattern, and converts them to lower case. */
    List<String> texts(String key, Pattern form, String expected) {
        List<String> texts = value(key, config::getStringList, List.<String>of(), "a list of strings").stream()
                .map(text -> text.toLowerCase(Locale.ROOT))
                .toList();
        // HOCON turns a number into a string, and a port would pass for a host name.
        texts.stream()
                .filter(text -> !form.matcher(text).matches() || text.matches("[0-9]+"))
                .forEach(text -> problem(key, "\"" + text + "\" must be " + expected));
        return texts;
    }

    private Optional<Tls> tls() {
        String minVersion = text("tls.min-version", TlsVersion.V1_3.number());
        Optional<TlsVersion> version = Stream.of(TlsVersion.values())
                .filter(known -> known.number().equals(minVersion))
                .findFirst();
        if (version.isEmpty()) {
            problem("tls.min-version", "\"" + minVersion + "\" must be 1.2 or 1.3");
        }
        if (TLS_FILES.stream().allMatch(key -> text(key, "").isEmpty())) {
            return Optional.empty();
        }
        List<Path> files = TLS_FILES.stream().map(this::file).toList();
        return Optional.of(new Tls(
                new PemFiles(files.get(0), files.get(1), files.get(2)),
                version.orElse(TlsVersion.V1_3),
                new PemFiles(files.get(3), files.get(4), files.get(5))));
    }

    /** Reads the path of a TLS file. The file is checked when it is used, because it can change independently of the configuration. */
    private Path file(String key) {
        Path file = path(key);
        if (file.toString().isEmpty()) {
            problem(key, "is missing: TLS needs all of " + String.join(", ", TLS_FILES));
        }
        return file;
    }

    private Raft raft() {
        Duration min = duration("raft.election-timeout-min", Duration.ofMillis(100), Duration.ofMinutes(1));
        Duration max = duration("raft.election-timeout-max", Duration.ofMillis(101), Duration.ofMinutes(2));
        if (max.compareTo(min) <= 0) {
            problem(
                    "raft.election-timeout-max",
                    "must be greater than election-timeout-min (" + Durations.format(min) + ")");
        }
        return new Raft(
                min,
                max,
                (int) number("raft.batches-in-flight", 1, 64),
                (int) bytes("raft.batch-bytes", KIB, MIB),
                (int) number("raft.batch-commands", 1, 10_000),
                MemoryBudget.fit(bytes("raft.waiting-bytes", MIB, 4096L * MIB), 64L * MIB),
                (int) number("raft.checkpoint-entries", 100, 100_000_000),
                bytes("raft.checkpoint-bytes", MIB, 64L * 1024 * MIB),
                (int) number("raft.keep-entries", 0, 100_000_000),
                bytes("raft.keep-bytes", 0, 1024L * 1024 * MIB),
                bytes("raft.catch-up-bytes", 0, 1024L * 1024 * MIB),
                (int) number("raft.checkpoints-kept", 2, 10));
    }

    private Limits limits() {
        return new Limits(
                (int) bytes("limits.body-bytes", 1, MIB),
                (int) number("limits.unsettled-requests", 1, 100_000),
                duration("limits.ttl", Duration.ofSeconds(1), Duration.ofDays(36500)),
                (int) number("limits.sessions", 1, 1_000_000),
                (int) number("limits.sessions-per-peer", 1, 1_000_000),
                (int) number("limits.sends-per-second", 0, 100_000_000),
                (int) number("limits.deliveries-per-second", 0, 1_000_000_000),
                (int) number("limits.registrations-per-second", 0, 1_000_000),
                (int) number("limits.sessions-per-second", 0, 1_000_000),
                number("limits.inbox-messages", 0, 1_000_000_000_000L),
                bytes("limits.inbox-bytes", 0, 1024L * 1024 * MIB),
                (int) number("limits.groups-per-peer", 0, 1_000_000),
                (int) number("limits.managed-groups-per-peer", 0, 100_000_000),
                (int) number("limits.members-per-group", 0, 1_000_000),
                (int) number("limits.members-per-channel", 0, 1_000_000),
                (int) number("limits.invitations-per-peer", 0, 1_000_000),
                (int) number("limits.blocked-per-peer", 0, 1_000_000),
                (int) number("limits.tokens-per-peer", 1, 1_000),
                number("limits.schedules-per-peer", 0, 1_000_000_000),
                bytes("limits.schedule-bytes-per-peer", 0, 1024L * 1024 * MIB),
                duration("limits.attach-timeout", Duration.ofMillis(100), Duration.ofMinutes(5)),
                isText("limits.edit-window", "0")
                        ? Duration.ZERO
                        : duration("limits.edit-window", Duration.ZERO, Duration.ofDays(36500)));
    }

    private Retention retention(boolean hasIssuers) {
        Function<String, Duration> period = key -> duration(key, Duration.ofSeconds(1), Retention.FOR_GOOD);
        boolean byDefault = isText(Retention.HISTORY, "");
        Duration records = byDefault ? Retention.HISTORY_DEFAULT : period.apply(Retention.HISTORY);
        Duration history = byDefault && hasIssuers ? Retention.FOR_GOOD : records;
        return new Retention(
                history,
                records,
                isText(Retention.JOBS, "") ? records : period.apply(Retention.JOBS),
                isText(Retention.MAX, "") ? history : period.apply(Retention.MAX),
                duration(Retention.INCARNATIONS, Duration.ofMinutes(1), Duration.ofDays(36500)),
                period.apply(Retention.RECEIPTS),
                duration("retention.purge-delay", Duration.ofSeconds(1), Duration.ofDays(30)),
                Stream.of(Retention.HISTORY, Retention.JOBS, Retention.MAX, Retention.INCARNATIONS, Retention.RECEIPTS)
                        .filter(key -> isSet(key) && !isText(key, ""))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns false if the key has its built-in default. */
    private boolean isSet(String key) {
        return !isUnresolved(key)
                && !ConfigLoader.isBuiltIn(config.getValue(key).origin());
    }

    private boolean isText(String key, String text) {
        return value(key, config::getString, text, "a duration (10s)").equals(text);
    }

    private Connections connections() {
        return new Connections(
                (int) number("connections.per-address", 1, 1_000_000),
                (int) number("connections.unattached-per-address", 1, 1_000_000),
                (int) number("connections.unattached", 1, 1_000_000),
                (int) number("connections.unattached-per-minute", 0, 1_000_000),
                (int) number("connections.new-per-second", 0, 1_000_000),
                (int) number("connections.calls", 1, 100_000),
                (int) number("connections.resets-per-minute", 1, 1_000_000),
                (int) number("connections.control-frames-per-second", 0, 1_000_000),
                MemoryBudget.fitInClientBuffers(
                        MemoryBudget.fit(bytes("connections.half-request-bytes", 0, 64L * 1024 * MIB), 128L * MIB)),
                (int) bytes("connections.header-bytes", KIB, MIB),
                duration("connections.handshake-timeout", Duration.ofMillis(100), Duration.ofMinutes(5)),
                duration("connections.idle", Duration.ofSeconds(1), Duration.ofDays(365)),
                duration("connections.idle-ping-interval", Duration.ZERO, Duration.ofSeconds(40)),
                duration("connections.age", Duration.ofSeconds(1), Duration.ofDays(365)),
                addressRanges("connections.trusted-proxies"),
                value("connections.proxy-protocol", key -> StrictValues.flag(config, key), false, "true or false"));
    }

    private List<AddressRange> addressRanges(String key) {
        List<AddressRange> ranges = new ArrayList<>();
        for (String text : value(key, config::getStringList, List.<String>of(), "a list of strings")) {
            AddressRange.parse(text)
                    .ifPresentOrElse(
                            ranges::add,
                            () -> problem(
                                    key, "\"" + text + "\" is not an IP address or a CIDR range such as 10.0.0.0/24"));
        }
        return List.copyOf(ranges);
    }

    private Access access() {
        String given = text("access.registration", "auto");
        Optional<Registration> registration = Stream.of(Registration.values())
                .filter(known -> known.name().toLowerCase(Locale.ROOT).equals(given))
                .findFirst();
        if (registration.isEmpty()) {
            problem("access.registration", "\"" + given + "\" must be auto, open, invite or closed");
        }
        OperatorsReader reader = new OperatorsReader(problems);
        reader.addEntries(entries("access.operators"), "peerlink.access.operators: ");
        return new Access(
                registration.orElse(Registration.CLOSED),
                reader.operators(),
                Optional.of(path("access.operators-file"))
                        .filter(named -> !named.toString().isEmpty()),
                bytes("access.audit-bytes", KIB, 1024L * MIB),
                bytes("access.audit-keep-bytes", 0, 1024L * 1024 * MIB),
                duration("access.operator-token-ttl", Duration.ofMinutes(1), Duration.ofDays(7)),
                IssuersReader.read(entries("access.issuers"), problems));
    }

    private List<RouterAddress> routers() {
        List<RouterAddress> routers = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Config router : entries("routers")) {
            String where = ConfigLoader.at(router.origin()) + "peerlink.routers: ";
            try {
                String id = router.getString("id");
                if (!ID.matcher(id).matches()) {
                    problems.add(where + "id \"" + id + "\" must match " + ID.pattern());
                }
                String role = router.hasPath("role") ? router.getString("role") : "voter";
                if (!role.equals("voter") && !role.equals("listener")) {
                    problems.add(where + "the role of " + id + " must be voter or listener, not \"" + role + "\"");
                }
                RouterAddress address = new RouterAddress(
                        id,
                        hostPort(where, router.getString("client")),
                        hostPort(where, router.getString("raft")),
                        role.equals("listener"));
                for (String key : router.root().keySet()) {
                    if (!ROUTER_KEYS.contains(key)) {
                        problems.add(where + "unknown key " + key + "; the valid keys of a router are " + ROUTER_KEYS);
                    }
                }
                for (String unique :
                        List.of(id, address.client().toString(), address.raft().toString())) {
                    if (!seen.add(unique)) {
                        problems.add(where + unique + " is given twice");
                    }
                }
                routers.add(address);
            } catch (ConfigException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (routers.isEmpty() && problems.isEmpty()) {
            problem("routers", "needs at least one router");
        }
        long listeners = routers.stream().filter(RouterAddress::listener).count();
        if (listeners > 0 && listeners == routers.size()) {
            problem("routers", "needs at least one voter, but every router has role = listener");
        } else if (listeners > 0 && routers.size() > ServerConfig.ROUTERS_MAX) {
            problem(
                    "routers",
                    "has " + routers.size() + " entries, but a cluster with listeners has at most "
                            + ServerConfig.ROUTERS_MAX);
        }
        return routers;
    }

    Path path(String key) {
        String text = text(key, "");
        try {
            Path path = Path.of(text);
            StrictValues.pathFault(text).ifPresent(fault -> problem(key, fault));
            return path;
        } catch (InvalidPathException e) {
            problem(key, "is not a path: " + e.getReason());
            return Path.of("");
        }
    }

    private Path directory(String key) {
        Path directory = path(key);
        for (Path part = directory.toAbsolutePath(); part != null; part = part.getParent()) {
            if (Files.exists(part)) {
                if (!Files.isDirectory(part)) {
                    problem(key, "\"" + directory + "\" cannot be a directory: " + part + " is a file");
                }
                break;
            }
        }
        return directory;
    }

    String host(String key, boolean mayBeEmpty) {
        String host = text(key, "127.0.0.1");
        if (!HOST.matcher(host).matches() && !(mayBeEmpty && host.isEmpty())) {
            problem(key, "\"" + host + "\" is neither an address nor a host name");
        }
        return host;
    }

    private HostPort hostPort(String where, String text) {
        return HostPort.parse(text).orElseGet(() -> {
            problems.add(where + "\"" + text + "\" is not host:port with a port from 1 to 65535"
                    + (text.indexOf('_') < 0 ? "" : "; a host name cannot contain an underscore"));
            return new HostPort("", 1);
        });
    }

    private String id(String key) {
        String id = text(key, "invalid");
        if (!ID.matcher(id).matches()) {
            problem(key, "\"" + id + "\" must match " + ID.pattern());
        }
        return id;
    }

    long number(String key, long min, long max) {
        return within(Range.ofNumbers(min, max), key, name -> StrictValues.wholeNumber(config, name), "a number");
    }

    private long bytes(String key, long min, long max) {
        return within(Range.ofBytes(min, max), key, name -> StrictValues.bytes(config, name), "bytes (64 MiB)");
    }

    Duration duration(String key, Duration min, Duration max) {
        return within(Range.ofTimes(min, max), key, this::time, "a duration (10s)");
    }

    /** Reads a duration, and requires a unit. HOCON treats a bare number as milliseconds, but users usually mean seconds. */
    private Duration time(String key) {
        String text = config.getString(key);
        if (NUMBER.matcher(text).matches()) {
            throw new ConfigException.BadValue(config.getValue(key).origin(), key, "'" + text + "' has no unit");
        }
        try {
            return config.getDuration(key);
        } catch (ConfigException.BadValue notHocon) {
            return Durations.parse(text).orElseThrow(() -> notHocon);
        }
    }

    private <T extends Comparable<T>> T within(Range<T> range, String key, Function<String, T> getter, String form) {
        T value = value(key, getter, range.min(), form + ": " + range);
        if (!range.has(value)) {
            problem(key, range.text().apply(value) + " is out of range: " + range);
        }
        return value;
    }

    String text(String key, String otherwise) {
        return value(key, config::getString, otherwise, "a string");
    }

    private List<? extends Config> entries(String key) {
        return value(key, config::getConfigList, List.<Config>of(), "a list of { ... }");
    }

    /**
     * Reads a value, or records a problem and returns {@code otherwise}.
     *
     * @param form describes the expected value
     */
    private <T> T value(String key, Function<String, T> getter, T otherwise, String form) {
        if (isUnresolved(key)) {
            return otherwise;
        }
        try {
            return getter.apply(key);
        } catch (com.typesafe.config.ConfigException e) {
            // The library's message omits the "peerlink." prefix, because it sees only that subtree.
            String fault =
                    String.valueOf(e.getMessage()).replaceFirst("(?<!\\.)\\b" + Pattern.quote(key), "peerlink." + key);
            problems.add(fault + "; expected " + form + defaultOf(key));
            // Later checks would see the substitute, and the key may have no value at all.
            unresolved.add("peerlink." + key);
            return otherwise;
        }
    }

    /** Records a problem with a key. */
    void problem(String key, String what) {
        if (!isUnresolved(key)) {
            problems.add(
                    ConfigLoader.at(config.getValue(key).origin()) + "peerlink." + key + " " + what + defaultOf(key));
        }
    }

    private boolean isUnresolved(String key) {
        return unresolved.contains("peerlink." + key);
    }

    private String defaultOf(String key) {
        String value = defaults.getValue(key).render(ConfigRenderOptions.concise());
        return value.equals("\"\"") ? "" : "; the default is " + value;
    }
}
