package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import io.peerlink.server.edge.auth.Signatures;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The static files of the web console. Each file is read from the class path on its first request and then stays in
 * memory, so the size of the packaged files bounds the cache. Thread-safe.
 */
public final class ConsoleFiles {
    private static final String ROOT = "/io/peerlink/server/console/";
    private static final String PAGE = ROOT + "src/index.html";
    private static final String CLIENT_PREFIX = "peerlink/";
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    /** The versions in these paths are those in the POM. */
    private static final Map<String, String> VENDOR = Map.of(
            "vendor/preact.js", "/META-INF/resources/_static/htm/3.1.1/preact/standalone.module.js",
            "vendor/uplot.js", UPLOT + "uPlot.esm.js",
            "vendor/uplot.css", UPLOT + "uPlot.min.css");

    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    /** A directory name cannot contain a dot, and nothing is percent-decoded, so no path can leave its root. */
    private static final Pattern ASSET = Pattern.compile("/console/((?:[\\w-]+/){0,8}[\\w-][\\w.-]*\\.(?:js|css|svg))");

    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

    /** A content security policy has no syntax for other hosts, such as IPv6 addresses. */
    private static final Pattern POLICY_SOURCE = Pattern.compile("https?://[a-z0-9.-]+(:[0-9]+)?");

    private final List<String> urls;
    private final Map<String, Content> cache = new ConcurrentHashMap<>();

    /** @param policy the content security policy of the page; empty for all other files */
    record Content(ByteString bytes, String type, String etag, Optional<String> policy) {}

    /** @param urls the other origins to which the page may connect */
    public ConsoleFiles(List<String> urls) {
        this.urls = List.copyOf(urls);
    }

    /** Returns the class path resource for a request path, which need not exist; empty if no file can have this path. */
    static Optional<String> resource(String path) {
        if (path.equals("/")) {
            return Optional.of(PAGE);
        }
        Matcher asset = ASSET.matcher(path);
        if (!asset.matches()) {
            return Optional.empty();
        }
        String name = asset.group(1);
        return Optional.of(VENDOR.getOrDefault(name, ROOT + (name.startsWith(CLIENT_PREFIX) ? "" : "src/") + name));
    }

    Optional<Content> cached(String resource) {
        return Optional.ofNullable(cache.get(resource));
    }

    /** Reads a resource into the cache. It blocks, so do not call it on an event loop. */
    Optional<Content> load(String resource) throws IOException {
        try (InputStream file = ConsoleFiles.class.getResourceAsStream(resource)) {
            if (file == null) {
                return Optional.empty();
            }
            ByteString bytes = ByteString.copyFrom(file.readAllBytes());
            Content content = new Content(
                    bytes,
                    Objects.requireNonNull(CONTENT_TYPES.get(resource.substring(resource.lastIndexOf('.') + 1))),
                    "\"" + sha256(bytes) + "\"",
                    resource.equals(PAGE) ? Optional.of(policy(bytes.toStringUtf8())) : Optional.empty());
            cache.put(resource, content);
            return Optional.of(content);
        }
    }

    private String policy(String page) {
        // An HTML parser normalizes line ends before the browser hashes a script.
        Matcher importMap = IMPORT_MAP.matcher(page.replace("\r\n", "\n"));
        String script = importMap.find() ? " 'sha256-" + sha256(ByteString.copyFromUtf8(importMap.group(1))) + "'" : "";
        String routers = urls.stream()
                .filter(POLICY_SOURCE.asMatchPredicate())
                .map(url -> " " + url + " " + url.replaceFirst("^http", "ws"))
                .collect(Collectors.joining());
        return "default-src 'none'; script-src 'self'" + script
                + "; style-src 'self'; img-src 'self'; connect-src 'self'" + routers
                + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    private static String sha256(ByteString bytes) {
        return Base64.getEncoder().encodeToString(Signatures.sha256(bytes).toByteArray());
    }
}
