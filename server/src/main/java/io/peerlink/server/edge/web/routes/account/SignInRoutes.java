package io.peerlink.server.edge.web.routes.account;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.EndPeerSignInsRequest;
import io.peerlink.protocol.v1.EndSignInsRequest;
import io.peerlink.protocol.v1.ListPeerSignInsRequest;
import io.peerlink.protocol.v1.ListSignInMethodsRequest;
import io.peerlink.protocol.v1.ListSignInsRequest;
import io.peerlink.protocol.v1.ListSignInsResponse;
import io.peerlink.protocol.v1.PreviewSignInLinkRequest;
import io.peerlink.protocol.v1.SignInInfo;
import io.peerlink.protocol.v1.SignInRequest;
import io.peerlink.protocol.v1.SignOutRequest;
import io.peerlink.protocol.v1.StartSignInRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.JsonFields;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The routes that sign a user in and out. Secrets travel only in bodies, which neither proxies nor routers log. */
public final class SignInRoutes {
    private static final List<String> CODE_FIELDS = List.of("issuer", "redirect_uri", "code", "verifier");
    private static final EndSignInsRequest EVERY =
            EndSignInsRequest.newBuilder().setAll(true).build();

    private SignInRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("GET /v1/sign-in-methods", SignInRoutes::methods).withAccess(Route.Access.PUBLIC),
                Route.of("POST /v1/sign-ins/preview", SignInRoutes::preview)
                        .withFields("link")
                        .withAccess(Route.Access.PUBLIC),
                Route.of("POST /v1/sign-ins/start", SignInRoutes::start)
                        .withFields("issuer", "redirect_uri")
                        .withAccess(Route.Access.PUBLIC),
                Route.of("POST /v1/sign-ins", SignInRoutes::signIn)
                        .withFields(
                                "link",
                                "display_name",
                                "issuer",
                                "redirect_uri",
                                "code",
                                "verifier",
                                "iss",
                                "invitation",
                                "label")
                        .withAccess(Route.Access.PUBLIC),
                Route.of(
                        "GET /v1/sign-ins",
                        exchange -> exchange.call(Operations.LIST_SIGN_INS, ListSignInsRequest.getDefaultInstance())
                                .thenApply(SignInRoutes::list)),
                Route.of("DELETE /v1/sign-ins", exchange -> end(exchange, EVERY).thenApply(_ -> signedOut(exchange))),
                Route.of("DELETE /v1/sign-ins/{id}", exchange -> end(exchange, one(exchange))),
                Route.of(
                        "DELETE /v1/me/sign-in",
                        exchange -> exchange.call(Operations.SIGN_OUT, SignOutRequest.getDefaultInstance())
                                .thenApply(_ -> signedOut(exchange))),
                Route.of("GET /v1/peers/{peer}/sign-ins", SignInRoutes::listAsOperator)
                        .withAccess(Route.Access.OPERATOR),
                Route.of("DELETE /v1/peers/{peer}/sign-ins", exchange -> endAsOperator(exchange, EVERY))
                        .withAccess(Route.Access.OPERATOR),
                Route.of("DELETE /v1/peers/{peer}/sign-ins/{id}", exchange -> endAsOperator(exchange, one(exchange)))
                        .withAccess(Route.Access.OPERATOR));
    }

    private static Reply signedOut(Exchange exchange) {
        SignInCookie.forget(exchange);
        return Reply.NO_CONTENT;
    }

    private static CompletableFuture<Reply> methods(Exchange exchange) {
        return exchange.call(Operations.LIST_SIGN_IN_METHODS, ListSignInMethodsRequest.getDefaultInstance())
                .thenApply(methods -> Reply.ok(Json.object(
                        "issuers",
                        Json.array(
                                methods.getIssuersList(),
                                issuer -> Json.object(
                                        "issuer",
                                        issuer.getName(),
                                        "provider",
                                        Json.orNull(issuer.getProvider()),
                                        "mail",
                                        Json.ifTrue(issuer.getMail()))),
                        "history",
                        Json.ifNotEmpty(methods.getHistory()))));
    }

    private static CompletableFuture<Reply> preview(Exchange exchange) {
        PreviewSignInLinkRequest request = PreviewSignInLinkRequest.newBuilder()
                .setLink(exchange.fields().text("link"))
                .build();
        return exchange.call(Operations.PREVIEW_SIGN_IN_LINK, request)
                .thenApply(link -> Reply.ok(Json.object(
                        "issuer", link.getIssuer(),
                        "name", Json.orNull(link.getPeer()),
                        "display_name", link.getDisplayName(),
                        "needs_display_name", link.getNeedsDisplayName(),
                        "expires_at", Json.time(link.getExpiresAtMs()))));
    }

    private static CompletableFuture<Reply> start(Exchange exchange) {
        StartSignInRequest request = StartSignInRequest.newBuilder()
                .setIssuer(exchange.fields().text("issuer"))
                .setRedirectUri(exchange.fields().text("redirect_uri"))
                .build();
        return exchange.call(Operations.START_SIGN_IN, request)
                .thenApply(started -> Reply.ok(Json.object(
                        "url", started.getUrl(),
                        "state", started.getState(),
                        "verifier", started.getVerifier())));
    }

    private static CompletableFuture<Reply> signIn(Exchange exchange) {
        JsonFields fields = exchange.fields();
        // With a key of its own, the route can repeat the call across an election.
        SignInRequest.Builder request = SignInRequest.newBuilder()
                .setIdempotencyKey(exchange.header("Idempotency-Key")
                        .filter(key -> !key.isEmpty())
                        .orElseGet(() -> UUID.randomUUID().toString()))
                .setDisplayName(fields.optionalText("display_name").orElse(""))
                .setLabel(fields.optionalText("label").orElse(""));
        if (fields.has("link") == CODE_FIELDS.stream().anyMatch(fields::has)) {
            throw Problem.badRequest(
                    "the request needs either a link or a code",
                    "pass link, or all of " + String.join(", ", CODE_FIELDS));
        }
        if (fields.has("link")) {
            if (fields.has("iss") || fields.has("invitation")) {
                throw Problem.badRequest("iss and invitation belong to a provider's code", "omit them with a link");
            }
            request.setLink(fields.text("link"));
        } else {
            request.getCodeBuilder()
                    .setIssuer(fields.text("issuer"))
                    .setRedirectUri(fields.text("redirect_uri"))
                    .setCode(fields.text("code"))
                    .setVerifier(fields.text("verifier"))
                    .setIss(fields.optionalText("iss").orElse(""))
                    .setInvitation(fields.optionalText("invitation").orElse(""));
        }
        return exchange.callIdempotent(Operations.SIGN_IN, request::build).thenApply(signedIn -> {
            exchange.connection().authenticated(signedIn.getPeer());
            JsonObject credential = Json.object(
                    "name", signedIn.getPeer(),
                    "token", signedIn.getToken(),
                    "scopes", AccountRoutes.scopes(signedIn.getScopesList()));
            return Reply.created(Json.merge(credential, json(signedIn.getInfo())));
        });
    }

    private static CompletableFuture<Reply> listAsOperator(Exchange exchange) {
        ListPeerSignInsRequest request = ListPeerSignInsRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .build();
        return exchange.call(Operations.LIST_PEER_SIGN_INS, request).thenApply(SignInRoutes::list);
    }

    private static Reply list(ListSignInsResponse list) {
        return Reply.ok(Json.object("sign_ins", Json.array(list.getSignInsList(), SignInRoutes::json)));
    }

    private static JsonObject json(SignInInfo signIn) {
        return Json.object(
                "id", signIn.getId(),
                "method", Json.lowerCase(signIn.getMethod()).substring("sign_in_method_".length()),
                "label", signIn.getLabel(),
                "created_at", Json.time(signIn.getCreatedAtMs()),
                "expires_at", Json.time(signIn.getExpiresAtMs()),
                "current", signIn.getCurrent());
    }

    private static EndSignInsRequest one(Exchange exchange) {
        return EndSignInsRequest.newBuilder().setId(exchange.path("id")).build();
    }

    private static CompletableFuture<Reply> end(Exchange exchange, EndSignInsRequest which) {
        return exchange.call(Operations.END_SIGN_INS, which).thenApply(ended -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> endAsOperator(Exchange exchange, EndSignInsRequest which) {
        EndPeerSignInsRequest request = EndPeerSignInsRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setSignIns(which)
                .build();
        return exchange.call(Operations.END_PEER_SIGN_INS, request).thenApply(ended -> Reply.NO_CONTENT);
    }
}
