package io.peerlink.server.edge.admin;

import io.peerlink.protocol.v1.RequestBackupRequest;
import io.peerlink.protocol.v1.RequestBackupResponse;
import io.peerlink.server.backup.ScheduledBackups;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.Optional;

/** Lets a back end ask for a backup of what it has imported. Thread-safe. */
public record BackupRequests(Optional<ScheduledBackups> backups) {
    public RequestBackupResponse request(Principal caller, StateView view, RequestBackupRequest request) {
        if (view.webhooks().backEndOf(caller.peer()).isEmpty()) {
            throw new RouterException(ErrorMapper.error(Rejection.NOT_A_BACK_END));
        }
        if (backups.isEmpty()) {
            return RequestBackupResponse.getDefaultInstance();
        }
        long applied = view.applied().index();
        long index = request.getIndex() > 0 ? Math.min(request.getIndex(), applied) : applied;
        ScheduledBackups.Progress progress = backups.get().request(index);
        return RequestBackupResponse.newBuilder()
                .setIndex(index)
                .setBackup(progress.backup().orElse(""))
                .setFailed(progress.failed())
                .build();
    }
}
