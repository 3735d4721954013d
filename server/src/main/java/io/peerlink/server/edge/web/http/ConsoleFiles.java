package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Signatures;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/**
 * The static files of the web console and of the chat app. Each file is read from the class path on its first request and then stays in
 * memory, so the size of the packaged files bounds the cache. Thread-safe.
 */
public final class ConsoleFiles {
    private static final String ROOT = "/io/peerlink/server/console/";
    private static final String PAGE = ROOT + "src/index.html";
    private static final String SCRIPT = ROOT + "src/main.bundle.js";
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    private static final String CHAT = ROOT + "chat/";
    /** The console's name for the app's directory. */
    private static final String CHAT_MODULES = "peerlink-chat/";

    private static final String CHAT_PAGE = CHAT + "index.html";
    private static final String CHAT_SCRIPT = CHAT + "element.bundle.js";

    private static final String PREACT = "/META-INF/resources/_static/htm/3.1.1/preact/standalone.module.js";
    private static final String MARKED = "/META-INF/resources/webjars/marked/18.1.3/lib/marked.esm.js";

    /** The entry module of each script that is linked on its first request. */
    private static final Map<String, String> ENTRIES =
            Map.of(SCRIPT, ROOT + "src/main.js", CHAT_SCRIPT, CHAT + "element.js");

    private static final Map<String, String> PACKAGES = Map.ofEntries(
            Map.entry("peerlink", ROOT + "peerlink/index.js"),
            Map.entry(CHAT_MODULES, CHAT),
            Map.entry("htm/preact", PREACT),
            Map.entry("marked", MARKED),
            Map.entry("uplot", UPLOT + "uPlot.esm.js"));

    private static final Map<String, String> CHAT_FILES = Map.of(
            "/chat/", CHAT_PAGE,
            "/chat/element.js", CHAT_SCRIPT,
            "/chat/chat.css", CHAT + "chat.css",
            "/chat/page.css", CHAT + "page.css",
            "/chat/icon.svg", CHAT + "icon.svg",
            "/chat/manifest.json", CHAT + "manifest.json",
            "/chat/worker.js", CHAT + "worker.js",
            "/chat/qr.js", "/META-INF/resources/webjars/qr-creator/1.0.0/dist/qr-creator.es6.min.js");

    /** The versions in these paths are those in the POM. */
    private static final Map<String, String> VENDOR = Map.of(
            "vendor/preact.js",
            PREACT,
            "vendor/marked.js",
            MARKED,
            "vendor/uplot.js",
            UPLOT + "uPlot.esm.js",
            "vendor/uplot.css",
            UPLOT + "uPlot.min.css");

    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "json", "application/manifest+json",
            "svg", "image/svg+xml");

    /** A directory name cannot contain a dot, and nothing is percent-decoded, so no path can leave its root. */
    private static final Pattern ASSET = Pattern.compile("/console/((?:[\\w-]+/){0,8}[\\w-][\\w.-]*\\.(?:js|css|svg))");

    /** A content security policy has no syntax for other hosts, such as IPv6 addresses. */
    private static final Pattern POLICY_SOURCE = Pattern.compile("https?://[a-z0-9.-]+(:[0-9]+)?");

    private final List<String> urls;
    private final boolean servesChat;
    private final boolean servesCommunity;
    private final List<String> publicHosts;
    private final String ownHost;
    private final Map<String, Content> cache = new ConcurrentHashMap<>();

    /** @param policy the content security policy of a page; empty for all other files */
    record Content(ByteString bytes, ByteString gzipped, String type, String etag, Optional<String> policy) {}

    public ConsoleFiles(ServerConfig config) {
        this.urls = config.web().urls();
        this.servesChat = config.web().chat();
        this.servesCommunity = servesChat && config.hasCommunity();
        this.publicHosts = config.web().hosts();
        this.ownHost = config.self().client().host().toLowerCase(Locale.ROOT);
    }

    /** Returns true if the root of this host belongs to the chat app. At the router's own address, it stays the console's. */
    boolean opensChat(String hostHeader) {
        String host = hostHeader.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]*$", "");
        boolean isOwn = host.isEmpty() || host.equals(ownHost) || ServerConfig.Web.isLoopbackName(host);
        return servesCommunity && (publicHosts.contains(host) || !isOwn);
    }

    /** Returns the class path resource for a request path, which need not exist; empty if no file can have this path. */
    Optional<String> resource(String path) {
        if (path.startsWith("/chat/")) {
            return Optional.ofNullable(servesChat ? CHAT_FILES.get(path) : null);
        }
        // Without a final slash, the page's relative addresses are the same for both.
        if (path.equals("/") || path.equals("/console")) {
            return Optional.of(PAGE);
        }
        Matcher asset = ASSET.matcher(path);
        if (!asset.matches()) {
            return Optional.empty();
        }
        String name = asset.group(1);
        if (name.startsWith(CHAT_MODULES)) {
            return Optional.of(CHAT + name.substring(CHAT_MODULES.length()));
        }
        return Optional.of(VENDOR.getOrDefault(name, ROOT + (name.startsWith("peerlink/") ? "" : "src/") + name));
    }

    Optional<Content> cached(String resource) {
        return Optional.ofNullable(cache.get(resource));
    }

    /** Reads a resource into the cache. It blocks, so do not call it on an event loop. */
    Optional<Content> load(String resource) throws IOException {
        String entry = ENTRIES.get(resource);
        Optional<ByteString> found = entry == null ? read(resource) : Optional.of(link(entry));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        ByteString bytes = found.get();
        ByteString.Output gzipped = ByteString.newOutput();
        try (OutputStream compressor = new GZIPOutputStream(gzipped)) {
            bytes.writeTo(compressor);
        }
        boolean isPage = resource.equals(PAGE) || resource.equals(CHAT_PAGE);
        Content content = new Content(
                bytes,
                gzipped.toByteString(),
                Objects.requireNonNull(CONTENT_TYPES.get(resource.substring(resource.lastIndexOf('.') + 1))),
                "\"" + sha256(bytes) + "\"",
                isPage ? Optional.of(policy()) : Optional.empty());
        cache.put(resource, content);
        return Optional.of(content);
    }

    private static ByteString link(String entry) throws IOException {
        return ByteString.copyFromUtf8(ModuleBundle.of(
                entry,
                PACKAGES,
                path -> read(path)
                        .orElseThrow(() -> new FileNotFoundException(path))
                        .toStringUtf8()));
    }

    private static Optional<ByteString> read(String resource) throws IOException {
        try (InputStream file = ConsoleFiles.class.getResourceAsStream(resource)) {
            return file == null ? Optional.empty() : Optional.of(ByteString.readFrom(file));
        }
    }

    private String policy() {
        String routers = urls.stream()
                .filter(POLICY_SOURCE.asMatchPredicate())
                .map(url -> " " + url + " " + url.replaceFirst("^http", "ws"))
                .collect(Collectors.joining());
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:;"
                + " manifest-src 'self'; connect-src 'self'" + routers
                + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    private static String sha256(ByteString bytes) {
        return Base64.getEncoder().encodeToString(Signatures.sha256(bytes).toByteArray());
    }
}
