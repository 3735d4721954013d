package io.peerlink.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ToolCallTest {
    @Test
    void secondsAreANumberOrADurationWithinTheRange() {
        assertThat(List.of(delay(600), delay("10min"))).containsOnly(Duration.ofMinutes(10));
        assertThatThrownBy(() -> delay("2h")).hasMessageContaining("0 to 3600");
        assertThatThrownBy(() -> delay("soon")).hasMessageContaining("30s");
    }

    private static Duration delay(Object value) {
        Tool tool = Tool.command("send", "", any -> new Fields(), Parameter.seconds("delay", "", 0, 3_600));
        ToolCall call = new ToolCall(tool, Map.of("delay", value));
        call.validate();
        return call.seconds("delay", 0);
    }
}
