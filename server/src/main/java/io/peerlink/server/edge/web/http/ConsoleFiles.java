package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Signatures;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/**
 * The static files of the web console and of the chat app. Each file is read from the class path on its first request and then stays in
 * memory, so the size of the packaged files bounds the cache. Thread-safe.
 */
public final class ConsoleFiles {
    /** The build puts each file below this directory, at its path on the web port. */
    private static final String ROOT = "/io/peerlink/server/web";

    private static final String PAGE = ROOT + "/console/index.html";
    private static final String CHAT_PAGE = ROOT + "/chat/index.html";

    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html",
            "text/html; charset=utf-8",
            "js",
            "text/javascript; charset=utf-8",
            "css",
            "text/css; charset=utf-8",
            "json",
            "application/manifest+json",
            "map",
            "application/json",
            "png",
            "image/png",
            "svg",
            "image/svg+xml");

    /** A directory name cannot contain a dot, and nothing is percent-decoded, so no path can leave its root. */
    private static final Pattern ASSET =
            Pattern.compile("/(?:chat|console)/(?:[\\w-]+/){0,8}[\\w-][\\w.-]*\\.(?:js|css|png|svg|json|map)");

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
        if (path.startsWith("/chat/") && !servesChat) {
            return Optional.empty();
        }
        if (path.equals("/chat/")) {
            return Optional.of(CHAT_PAGE);
        }
        // Without a final slash, the page's relative addresses are the same for both.
        if (path.equals("/") || path.equals("/console")) {
            return Optional.of(PAGE);
        }
        return ASSET.matcher(path).matches() ? Optional.of(ROOT + path) : Optional.empty();
    }

    Optional<Content> cached(String resource) {
        return Optional.ofNullable(cache.get(resource));
    }

    /** Reads a resource into the cache. It blocks, so do not call it on an event loop. */
    Optional<Content> load(String resource) throws IOException {
        Optional<ByteString> found = read(resource);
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
