package io.peerlink.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Theme;
import io.peerlink.client.admin.InviteCode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

final class AdminCommandTest {
    private final List<String> lines = new ArrayList<>();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @Test
    void plainOutputContainsOnlyTheCode() {
        print(OutputFormat.PLAIN);
        assertThat(lines).containsExactly("plinv_x");
        assertThat(errors.toString(StandardCharsets.UTF_8)).isEqualTo("note: good until 1970-01-01T00:00:00Z\n");
    }

    @Test
    void otherFormatsIncludeTheExpiry() {
        print(OutputFormat.JSON);
        assertThat(lines).containsExactly("{\"code\":\"plinv_x\",\"expires_at\":\"1970-01-01T00:00:00Z\"}");
        print(OutputFormat.TABLE);
        assertThat(lines).hasSize(3);
        assertThat(errors.size()).isZero();
    }

    private void print(OutputFormat format) {
        AdminCommand.print(
                new InviteCode("plinv_x", Instant.EPOCH),
                new Printer(format, true, new Theme(Ansi.OFF), lines::add),
                new PrintStream(errors, true, StandardCharsets.UTF_8));
    }
}
