/**
 * Monitoring ({@link io.peerlink.client.admin.ClusterClient}) and administration
 * ({@link io.peerlink.client.admin.ClusterAdmin}) of a cluster. These clients do not attach as a peer.
 */
@NullMarked
package io.peerlink.client.admin;

import org.jspecify.annotations.NullMarked;
