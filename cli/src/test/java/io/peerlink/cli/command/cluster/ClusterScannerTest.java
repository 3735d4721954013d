package io.peerlink.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.cli.command.cluster.ClusterScanner.ScanResult;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.RouterInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterScannerTest {
    private static final List<String> SERVERS = List.of("h:1", "h:2", "h:3");

    private static RouterInfo info(String id) {
        return new RouterInfo(
                id,
                "c",
                "1",
                RouterInfo.Role.LEADER,
                true,
                1,
                Optional.empty(),
                new RouterInfo.LogState(1, 1, 0),
                0,
                Duration.ZERO,
                new RouterInfo.Disk(1, 1),
                Instant.EPOCH,
                List.of(new RouterInfo.RouterAddress("n2", "h:2", "h:12")),
                Optional.empty(),
                Optional.empty());
    }

    private static RouterInfo refuse(ErrorCode code) {
        throw new PeerLinkException(code, "no", "", false);
    }

    @Test
    void reportsAMissingOperatorKey() {
        assertThatThrownBy(() -> ClusterScanner.of(address -> refuse(ErrorCode.OPERATOR_NEEDED), SERVERS))
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OPERATOR_NEEDED));
    }

    @Test
    void oneRouterRejectingTheKeyDoesNotHideTheOthers() {
        List<ScanResult> results = ClusterScanner.of(
                address -> switch (address) {
                    case "h:1" -> info("n1");
                    case "h:2" -> refuse(ErrorCode.OPERATOR_NEEDED);
                    default -> refuse(ErrorCode.UNAVAILABLE);
                },
                SERVERS);

        assertThat(results).extracting(ScanResult::routerId).containsExactly("n1", "n2", "");
        assertThat(results.subList(1, 3)).extracting(ScanResult::failureLabel).containsExactly("REFUSED", "DOWN");
    }
}
