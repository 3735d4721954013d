package io.peerlink.server.edge.admin;

import io.github.bucket4j.Bucket;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.audit.AuditLog;
import io.peerlink.server.config.ServerConfig;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes denied administrative calls to the audit log, with a rate limit.
 *
 * <p>Anyone can cause a denied call and the audit log is kept forever, so this class writes a burst of {@value #LINES}
 * lines and then one line every five minutes. Each line reports how many calls were suppressed since the previous one.
 * Thread-safe.
 */
final class DeniedCallAuditor {
    /** The burst size. */
    static final int LINES = 20;

    private static final Duration REFILL_INTERVAL = Duration.ofMinutes(5);
    private static final Logger LOGGER = LoggerFactory.getLogger(DeniedCallAuditor.class);

    private final AuditLog audit;
    private final Bucket lines = Bucket.builder()
            .addLimit(limit -> limit.capacity(LINES).refillGreedy(1, REFILL_INTERVAL))
            .build();
    private final AtomicLong suppressed = new AtomicLong();

    DeniedCallAuditor(AuditLog audit) {
        this.audit = audit;
    }

    /**
     * @param from the caller's address
     * @param why the reason why the call was denied
     */
    void write(String from, String call, String why, ErrorCode code) {
        if (!lines.tryConsume(1)) {
            suppressed.incrementAndGet();
            return;
        }
        long others = suppressed.getAndSet(0);
        String what = "from=" + from + " " + why + (others == 0 ? "" : "; " + others + " others were refused before");
        audit.write(ServerConfig.UNAUTHENTICATED, call, what, code.name()).whenComplete((written, failure) -> {
            if (failure != null) {
                LOGGER.error("failed to write denied call {} to the audit log", call, failure);
            }
        });
    }
}
