package io.peerlink.client.session;

import io.peerlink.client.RouterTrust;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of a session. See {@link io.peerlink.client.ClientBuilder} for details.
 *
 * @param credential authenticates the peer
 * @param register whether an unknown name is registered
 * @param inviteCode the invite code for registration; empty for none
 * @param servers the addresses that the leader search starts with
 * @param connectTimeout the timeout of one connection attempt
 * @param ackTimeout how long the leader may stay silent
 * @param requestTimeout how long a request may wait for its outcome
 * @param agent the application's name, for the router's log
 * @param trust restricts redirects; the channels verify certificates
 */
public record SessionSettings(
        Credential credential,
        boolean register,
        String inviteCode,
        List<String> servers,
        Duration connectTimeout,
        Duration ackTimeout,
        Duration requestTimeout,
        String agent,
        RouterTrust trust) {
    public SessionSettings {
        servers = List.copyOf(servers);
    }
}
