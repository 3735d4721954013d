package io.peerlink.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.doctor.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The command line must parse the output of the router's doctor, to convert it to JSON. */
final class DoctorLinesTest {
    @Test
    void parsesTheFindingsThatTheRouterPrints() {
        for (Finding finding : List.of(
                new Finding(Finding.Level.OK, "java", "17, 2 processors", ""),
                new Finding(Finding.Level.WARN, "certificates of routers", "they end", "make new ones"),
                new Finding(Finding.Level.FAIL, "client port", "h:1: in use", "stop it"))) {
            assertThat(DoctorCommand.finding(finding.line()))
                    .contains(List.of(
                            finding.level().name().toLowerCase(java.util.Locale.ROOT),
                            finding.what(),
                            finding.detail(),
                            finding.advice()));
        }
        assertThat(DoctorCommand.finding("12:00:00.000 INFO  [main] server.Doctor - ok  so far"))
                .isEmpty();
    }
}
