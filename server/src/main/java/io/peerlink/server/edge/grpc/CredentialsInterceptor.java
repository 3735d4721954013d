package io.peerlink.server.edge.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.peerlink.server.edge.session.Authenticator.Credentials;
import java.util.Objects;

/** Carries a peer's session token or API token from a call's metadata to the service. */
final class CredentialsInterceptor implements ServerInterceptor {
    private static final Metadata.Key<String> SESSION =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String BEARER = "Bearer ";
    private static final Context.Key<Credentials> CONTEXT =
            Context.keyWithDefault("peerlink-credentials", new Credentials("", "", null));

    /** The credentials of the call that the current thread is handling. */
    static Credentials current() {
        return CONTEXT.get();
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        String session = Objects.requireNonNullElse(headers.get(SESSION), "");
        String authorization = Objects.requireNonNullElse(headers.get(AUTHORIZATION), "");
        // A session token takes precedence: a proxy may add an authorization header of its own.
        boolean bearer = session.isEmpty() && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
        Credentials credentials = new Credentials(
                session,
                bearer ? authorization.substring(BEARER.length()).strip() : "",
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        return Contexts.interceptCall(Context.current().withValue(CONTEXT, credentials), call, headers, next);
    }
}
