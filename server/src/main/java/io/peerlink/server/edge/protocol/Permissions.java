package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Request;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import java.util.Locale;

/** Checks the scopes of API tokens. */
public final class Permissions {
    private Permissions() {}

    /** Returns the caller's name, or throws {@code NOT_PERMITTED} if it lacks the scope. */
    public static String require(Principal caller, Scope scope) {
        if (!caller.has(scope)) {
            throw new RouterException(missing(scope));
        }
        return caller.peer();
    }

    public static Error missing(Scope scope) {
        String names = switch (scope) {
            case SELF -> "manage or self";
            case INTERACT -> "send or interact";
            case SEND, RECEIVE, MANAGE -> scope.name().toLowerCase(Locale.ROOT);
        };
        return ErrorMapper.error(
                ErrorCode.NOT_PERMITTED, "the token lacks the scope " + names, "use a token with that scope");
    }

    /** Returns the scope that a request needs. */
    public static Scope scopeOf(Request request) {
        return switch (request.getKindCase()) {
            // An empty request is rejected in any case.
            case SEND, KIND_NOT_SET -> Scope.SEND;
            case MARK_READ, EXPIRE_DELIVERIES, REJECT_DELIVERY -> Scope.RECEIVE;
            case JOIN_GROUP, LEAVE_GROUP, SET_BLOCKED, SET_PROFILE, HIDE_PRESENCE -> Scope.SELF;
            case CREATE_GROUP, CHANGE_GROUP, PUBLISH_KEYS, CREATE_QUEUE -> Scope.MANAGE;
        };
    }

    /** Returns true for a join that the caller's scopes permit only if it accepts an invitation. */
    static boolean needsInvitation(Principal caller, Request request) {
        return request.hasJoinGroup() && !caller.has(Scope.MANAGE) && caller.has(Scope.SELF);
    }
}
