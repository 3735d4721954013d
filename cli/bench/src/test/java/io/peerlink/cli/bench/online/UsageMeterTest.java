package io.peerlink.cli.bench.online;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.bench.support.RouterUsage;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class UsageMeterTest {
    @Test
    void addsCpuTimeAcrossARestart() {
        UsageMeter meter = new UsageMeter();
        meter.add(new RouterUsage("n1", 7, 1_000, OptionalLong.of(400)));
        meter.take();
        meter.add(new RouterUsage("n1", 7, 1_500, OptionalLong.of(300)));
        meter.add(new RouterUsage("n1", 7, 0, OptionalLong.empty()));
        meter.add(new RouterUsage("n1", 0, 1_500, OptionalLong.empty()));
        meter.add(new RouterUsage("n1", 8, 200, OptionalLong.of(100)));
        assertThat(meter.take()).isEqualTo(new UsageMeter.Usage(700, OptionalLong.of(300)));
        assertThat(meter.take()).isEqualTo(new UsageMeter.Usage(0, OptionalLong.empty()));
    }
}
