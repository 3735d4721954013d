package io.peerlink.server.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.integration.structure.Checkout;
import io.peerlink.protocol.v1.Error;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks every error code on gRPC, HTTP and the command line against the table in {@code docs/errors.md}. */
final class ErrorTableTest {
    @ParameterizedTest
    @EnumSource(
            names = {"ERROR_CODE_UNSPECIFIED", "UNRECOGNIZED"},
            mode = EnumSource.Mode.EXCLUDE)
    void routerErrorHasItsDocumentedStatuses(io.peerlink.protocol.v1.ErrorCode code) throws IOException {
        Error error = ErrorMapper.error(code, "message", "hint");
        StatusRuntimeException failedCall = GrpcErrors.status(error);
        PeerLinkException inSdk = io.peerlink.client.session.ErrorMapper.of(failedCall);

        assertThat(inSdk.code().name()).isEqualTo(code.name());
        assertThat(inSdk.retryable()).isEqualTo(error.getRetryable());
        List<String> row = row(code.name());
        assertThat(error.getRetryable()).as("retryable").isEqualTo(!row.get(1).equals("no"));
        assertThat(row.subList(2, 5))
                .containsExactly(
                        String.valueOf(Problem.of(error).status()),
                        failedCall.getStatus().getCode().name(),
                        String.valueOf(ExitCode.of(inSdk.code()).number()));
    }

    @ParameterizedTest
    @EnumSource
    void sdkErrorHasItsDocumentedExitCode(ErrorCode code) throws IOException {
        List<String> row = row(code.name());

        assertThat(row.get(row.size() - 3))
                .isEqualTo(String.valueOf(ExitCode.of(code).number()));
    }

    /** Returns the cells of a code's row. The last three are the exit code, the meaning and the remedy. */
    private static List<String> row(String code) throws IOException {
        List<String> rows = Files.readAllLines(Checkout.root().resolve("docs/errors.md")).stream()
                .filter(line -> line.startsWith("| `" + code + "` |"))
                .toList();
        assertThat(rows).as("rows for %s", code).hasSize(1);
        String line = rows.get(0).replace("`", "");
        return List.of(line.substring(2, line.length() - 2).split(" \\| ", -1));
    }
}
