package io.peerlink.server.edge.web.http;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Keeps web pages of other sites away from the API.
 *
 * <p>CORS alone would only hide responses: a page could still post a form or open a WebSocket. This class therefore
 * refuses every request from an origin that is not allowed. On loopback it also checks the host name, because a page
 * can make its own name resolve to this machine and then counts as the same origin.
 */
public final class BrowserPolicy {
    private static final Pattern LOOPBACK =
            Pattern.compile("([a-z0-9.-]+\\.)?localhost\\.?|127(\\.[0-9]{1,3}){3}|\\[::1]");
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");
    private static final Pattern HEADER_NAMES = Pattern.compile("[A-Za-z0-9._, -]*");

    private final ServerConfig.Web web;
    private final String ownHost;
    private final boolean checksHost;

    /** Resolves a host name, so do not call it on an event loop. */
    public BrowserPolicy(ServerConfig config) {
        this.web = config.web();
        this.ownHost = config.self().client().host().toLowerCase(Locale.ROOT);
        this.checksHost = config.servesOnlyLoopback();
    }

    /** Throws {@link Problem} for a forbidden host or origin, and otherwise adds the CORS headers to the response. */
    void check(HttpServerRequest request) {
        String host = Objects.requireNonNullElse(request.getHeader("Host"), "").toLowerCase(Locale.ROOT);
        if (checksHost && !host.isEmpty() && !isOwn(PORT.matcher(host).replaceFirst(""))) {
            throw forbidden("host " + Problem.quote(host), "use localhost, or list the name in web.hosts");
        }
        String origin = request.getHeader("Origin");
        if (origin == null || origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host)) {
            return;
        }
        boolean listed = web.origins().contains(origin.toLowerCase(Locale.ROOT));
        if (!listed && !web.origins().contains("*")) {
            throw forbidden("origin " + Problem.quote(origin), "list it in web.origins");
        }
        request.response()
                .putHeader("Access-Control-Allow-Origin", listed ? origin : "*")
                .putHeader("Access-Control-Expose-Headers", "Retry-After")
                .putHeader("Vary", "Origin");
    }

    /** Answers a CORS preflight request that passed {@link #check}. */
    static void allowPreflight(HttpServerRequest request, String methods) {
        String asked = Objects.requireNonNullElse(request.getHeader("Access-Control-Request-Headers"), "");
        request.response()
                .putHeader("Access-Control-Allow-Methods", methods)
                .putHeader(
                        "Access-Control-Allow-Headers",
                        HEADER_NAMES.matcher(asked).matches() ? asked : "")
                .putHeader("Access-Control-Max-Age", "600");
    }

    private boolean isOwn(String name) {
        return LOOPBACK.matcher(name).matches()
                || name.equals(ownHost)
                || web.hosts().contains(name);
    }

    private static Problem forbidden(String what, String hint) {
        return new Problem(403, ErrorCode.NOT_PERMITTED, "this router does not accept the " + what, hint);
    }
}
