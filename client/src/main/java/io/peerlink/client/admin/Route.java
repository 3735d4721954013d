package io.peerlink.client.admin;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;

/**
 * The route to one router: {@code host:port}, or {@code host:port/ID} to reach the router with that id through any router at the address.
 *
 * @param routerId empty for the router at the address
 */
record Route(String address, String routerId) {
    static Route parse(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? new Route(text, "") : new Route(text.substring(0, slash), text.substring(slash + 1));
    }

    /** Checks that the intended router responded. A router of release 0.1.0 does not relay calls, and responds itself. */
    void requireResponder(String responder) {
        if (!routerId.isEmpty() && !routerId.equals(responder)) {
            throw new PeerLinkException(
                    ErrorCode.ROUTER_UNREACHABLE,
                    "router " + responder + " at " + address + " cannot relay calls to " + routerId,
                    "Upgrade " + responder + ", or connect to " + routerId + " directly.",
                    true);
        }
    }

    @Override
    public String toString() {
        return routerId.isEmpty() ? address : address + "/" + routerId;
    }
}
