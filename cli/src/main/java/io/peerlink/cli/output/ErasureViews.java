package io.peerlink.cli.output;

import com.google.gson.JsonArray;
import io.peerlink.client.admin.Erasure;
import java.util.List;

/** The output for erasures. JSON fields have the names that the HTTP API uses. */
public final class ErasureViews {
    private ErasureViews() {}

    public static Table erasure(Erasure erasure) {
        JsonArray routers = new JsonArray();
        erasure.waitingFor().forEach(routers::add);
        return new Table(
                List.of("peer", "state", "requested_at", "waiting_for"),
                List.of(List.of(
                        erasure.peer(),
                        erasure.state(),
                        erasure.requestedAt(),
                        new Table.Cell(routers.isEmpty() ? "-" : String.join(",", erasure.waitingFor()), routers))));
    }
}
