package io.peerlink.server.edge.web.routes.account;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetSelfRequest;
import io.peerlink.protocol.v1.ListSignInsRequest;
import io.peerlink.protocol.v1.SignInInfo;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.statemachine.Rejection;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps a copy of a sign-in's token in a cookie, because Safari deletes what scripts have stored. Only the route that exchanges the cookie
 * reads it as a credential, and only for a page of the same origin.
 */
public final class SignInCookie {
    /** With this prefix, a browser accepts the cookie from no other host and not without TLS, so nobody can plant another user's. */
    private static final String NAME = "__Host-peerlink";
    /** Holds the end of the token. Scripts can delete this one, so a sign-out without a network leaves no usable token behind. */
    private static final String TAIL = NAME + "-tail";
    /** About half of a token's random bits. */
    private static final int TAIL_LENGTH = 22;
    /** The longest that browsers allow. The app sets the cookie again at each start. */
    private static final Duration LIFETIME = Duration.ofDays(400);

    private SignInCookie() {}

    public static List<Route> routes() {
        return List.of(
                Route.of("PUT /v1/me/sign-in/cookie", SignInCookie::set),
                Route.of("POST /v1/sign-ins/cookie", SignInCookie::exchange).withAccess(Route.Access.PUBLIC));
    }

    private static CompletableFuture<Reply> set(Exchange exchange) {
        return exchange.call(Operations.LIST_SIGN_INS, ListSignInsRequest.getDefaultInstance())
                .thenApply(list -> {
                    requireOwnPage(exchange);
                    if (list.getSignInsList().stream().noneMatch(SignInInfo::getCurrent)) {
                        throw Problem.of(ErrorMapper.error(Rejection.NOT_A_SIGN_IN));
                    }
                    write(exchange, exchange.token(), LIFETIME);
                    return Reply.NO_CONTENT;
                });
    }

    private static CompletableFuture<Reply> exchange(Exchange exchange) {
        requireOwnPage(exchange);
        String token = read(exchange);
        if (token.isEmpty()) {
            return CompletableFuture.completedFuture(Reply.NO_CONTENT);
        }
        exchange.useToken(token);
        return exchange.call(Operations.GET_SELF, GetSelfRequest.getDefaultInstance())
                .thenApply(_ -> Reply.ok(Json.object("name", exchange.peer(), "token", token)));
    }

    /** Deletes the cookie if it holds the token of this request. */
    static void forget(Exchange exchange) {
        if (read(exchange).equals(exchange.token())) {
            write(exchange, "", Duration.ZERO);
        }
    }

    /** The origins in {@code web.origins} may call the API with their own tokens, but must neither read nor replace this one. */
    private static void requireOwnPage(Exchange exchange) {
        if (!exchange.header("Sec-Fetch-Site").orElse("same-origin").equals("same-origin")) {
            throw new Problem(
                    403,
                    ErrorCode.NOT_PERMITTED,
                    "only a page of this origin can use the cookie",
                    "keep the token in your own page");
        }
    }

    private static String read(Exchange exchange) {
        Cookie head = exchange.request().getCookie(NAME);
        Cookie tail = exchange.request().getCookie(TAIL);
        return head == null || tail == null ? "" : head.getValue() + tail.getValue();
    }

    private static void write(Exchange exchange, String token, Duration lifetime) {
        int split = Math.max(0, token.length() - TAIL_LENGTH);
        for (Cookie cookie : List.of(
                Cookie.cookie(NAME, token.substring(0, split)).setHttpOnly(true),
                Cookie.cookie(TAIL, token.substring(split)))) {
            exchange.request()
                    .response()
                    .addCookie(cookie.setPath("/")
                            .setSecure(true)
                            .setSameSite(CookieSameSite.STRICT)
                            .setMaxAge(lifetime.toSeconds()));
        }
    }
}
