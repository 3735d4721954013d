package io.peerlink.client.inbox;

import io.peerlink.client.CursorStore;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.encryption.Opener;
import java.util.Optional;

/**
 * The configuration of an inbox.
 *
 * @param peer the inbox's owner
 * @param credit the maximum number of deliveries in flight or queued
 * @param prefetchBytes the maximum body bytes in flight or waiting for the handler
 * @param cursorStore persists the last handled entry across restarts
 * @param errors receives failures
 * @param opener decrypts sealed messages
 */
public record InboxSettings(
        String peer,
        int credit,
        long prefetchBytes,
        Optional<CursorStore> cursorStore,
        ErrorListener errors,
        Opener opener) {}
