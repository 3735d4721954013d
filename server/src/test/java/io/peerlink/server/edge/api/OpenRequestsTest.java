package io.peerlink.server.edge.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.SessionRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class OpenRequestsTest {
    private final OpenRequests requests = new OpenRequests(
            new LeaderGate(Optional::empty, () -> 0L),
            new SessionRegistry(
                    "n1", ConfigLoader.load(Optional.empty(), Map.of()).limits(), new Random(1)));

    private CompletableFuture<Object> stuck(Operation<?, ?> operation) {
        return requests.track(operation, CompletableFuture::new);
    }

    private static ErrorCode codeOf(CompletableFuture<?> call) {
        assertThat(call).isCompletedExceptionally();
        return call.handle((response, failure) -> ErrorMapper.error(failure).getCode())
                .join();
    }

    @Test
    void callsThatOutlastTheDrainLearnWhetherTheyMayHaveTakenEffect() {
        CompletableFuture<?> query = stuck(Operations.GET_STATUS);
        CompletableFuture<?> send = stuck(Operations.SUBMIT);

        requests.finish(() -> true);

        assertThat(codeOf(query)).isEqualTo(ErrorCode.SHUTTING_DOWN);
        assertThat(codeOf(send)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(codeOf(stuck(Operations.SUBMIT))).isEqualTo(ErrorCode.SHUTTING_DOWN);
    }

    @Test
    void aRouterThatIsCutOffStillServesItsOperators() {
        requests.setCutOff(true);

        assertThat(codeOf(stuck(Operations.SUBMIT))).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(stuck(Operations.GET_ROUTER)).isNotDone();
        assertThat(stuck(Operations.INTRODUCE)).isNotDone();
    }
}
