package io.peerlink.client;

import java.util.Map;

/**
 * The result of {@link BackEnd#putGroup}.
 *
 * @param group the group after the call
 * @param created whether this call created the group
 * @param added the number of members that this call added
 * @param skipped the users that are not members afterwards, named as in the request, with the reason
 */
public record PutGroupResult(GroupInfo group, boolean created, int added, Map<String, ErrorCode> skipped) {
    /** Copies the map. */
    public PutGroupResult {
        skipped = Map.copyOf(skipped);
    }
}
