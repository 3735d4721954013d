package io.peerlink.client.admin;

import java.util.Optional;

/**
 * The address of a router's HTTP API and console.
 *
 * @param url the base URL, without a final slash; empty if the router's web port is disabled
 * @param operatorTokenNeeded whether the router refuses administrative calls without an operator's key or token
 */
public record WebEndpoint(Optional<String> url, boolean operatorTokenNeeded) {}
