package io.peerlink.server.edge.web.http;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps web pages of other sites away from the API.
 *
 * <p>CORS alone would only hide responses: a page could still post a form or open a WebSocket. This class therefore
 * refuses every API request from an origin that is not allowed. On loopback it also checks the host name, because a page
 * can make its own name resolve to this machine and then counts as the same origin.
 */
public final class BrowserPolicy {
    private static final List<String> LOOPBACK_ALIASES = List.of("localhost", "127.0.0.1", "[::1]");
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");
    private static final Pattern HEADER_NAMES = Pattern.compile("[A-Za-z0-9._, -]*");

    private final ServerConfig.Web web;
    private final Set<String> ownHosts = new HashSet<>();
    private final Set<String> ownOrigins = new HashSet<>();
    private final boolean checksHost;

    /** Resolves a host name, so do not call it on an event loop. */
    public BrowserPolicy(ServerConfig config) {
        this.web = config.web();

        this.checksHost = config.servesOnlyLoopback();
        ownHosts.add(config.self().client().host().toLowerCase(Locale.ROOT));
        ownHosts.addAll(web.hosts());
        web.urls().forEach(this::addOwnUrl);
    }

    private void addOwnUrl(String url) {
        int hostStart = url.indexOf("://") + "://".length();
        String host = ServerConfig.Web.hostOf(url);
        ownHosts.add(host);
        ownOrigins.add(url);
        if (ServerConfig.Web.isLoopbackName(host)) {
            String port = url.substring(hostStart + host.length());
            LOOPBACK_ALIASES.forEach(alias -> ownOrigins.add(url.substring(0, hostStart) + alias + port));
        }
    }

    /** Throws {@link Problem} for a forbidden host or origin, and otherwise adds the CORS headers to the response. */
    void check(HttpServerRequest request) {
        if (!admit(request)) {
            throw forbidden(
                    "origin " + Problem.quote(request.getHeader("Origin")),
                    "list it in web.origins, or make your proxy pass the Host header (nginx: proxy_set_header Host $http_host)");
        }
    }

    /**
     * Like {@link #check}, but another origin only gets no CORS headers. The console's files are public, and behind a proxy that changes the
     * Host header, its scripts must load to show why the API refuses the page.
     */
    void checkFile(HttpServerRequest request) {
        admit(request);
    }

    /** Returns whether the origin is allowed, and adds its CORS headers if so. */
    private boolean admit(HttpServerRequest request) {
        String host = Objects.requireNonNullElse(request.getHeader("Host"), "").toLowerCase(Locale.ROOT);
        if (checksHost && !host.isEmpty() && !isOwn(PORT.matcher(host).replaceFirst(""))) {
            throw forbidden("host " + Problem.quote(host), "use localhost, or list the name in web.hosts");
        }
        String origin = request.getHeader("Origin");
        if (origin == null || origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host)) {
            return true;
        }
        String name = origin.toLowerCase(Locale.ROOT);
        boolean listed = ownOrigins.contains(name) || web.origins().contains(name);
        if (!listed && !web.origins().contains("*")) {
            return false;
        }
        request.response()
                .putHeader("Access-Control-Allow-Origin", listed ? origin : "*")
                .putHeader("Access-Control-Expose-Headers", "Retry-After")
                .putHeader("Vary", "Origin");
        return true;
    }

    /** Answers a CORS preflight request that passed {@link #check}. */
    static void allowPreflight(HttpServerRequest request, String methods) {
        String requested = Objects.requireNonNullElse(request.getHeader("Access-Control-Request-Headers"), "");
        request.response()
                .putHeader("Access-Control-Allow-Methods", methods)
                .putHeader(
                        "Access-Control-Allow-Headers",
                        HEADER_NAMES.matcher(requested).matches() ? requested : "")
                .putHeader("Access-Control-Max-Age", "600");
    }

    private boolean isOwn(String name) {
        return ServerConfig.Web.isLoopbackName(name) || ownHosts.contains(name);
    }

    private static Problem forbidden(String what, String hint) {
        return new Problem(403, ErrorCode.NOT_PERMITTED, "this router does not accept the " + what, hint);
    }
}
