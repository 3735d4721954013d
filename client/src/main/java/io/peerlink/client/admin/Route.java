package io.peerlink.client.admin;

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

    @Override
    public String toString() {
        return routerId.isEmpty() ? address : address + "/" + routerId;
    }
}
