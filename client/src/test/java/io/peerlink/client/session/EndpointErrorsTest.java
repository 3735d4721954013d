package io.peerlink.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class EndpointErrorsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final EndpointErrors errors = new EndpointErrors(nanos::get);

    @Test
    void reportsEachRoutersLastError() {
        assertThat(errors.text()).isEqualTo("no server has responded yet");
        errors.record("b:1", "refused");
        nanos.set(TimeUnit.SECONDS.toNanos(28));
        errors.record("a:1", "busy");
        errors.record("a:1", "knows no leader");
        assertThat(errors.text()).isEqualTo("a:1: knows no leader; b:1: refused (28 s ago)");
    }

    @Test
    void limitsTheNumberOfRecordedAddresses() {
        for (int i = 0; i < 1_000; i++) {
            errors.record("router" + i + ":1", "refused");
        }
        assertThat(errors.text().split("; ")).hasSize(64);
    }
}
