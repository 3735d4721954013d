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
 * Writes administrative calls that were refused to the audit log: so many at once, and then one every few minutes, since anybody can
 * cause them and the log is kept for ever. A line also tells how many there were since the one before that got none. Any thread.
 */
final class DeniedCallAuditor {
    /** At once. */
    static final int LINES = 20;

    private static final Duration PAUSE = Duration.ofMinutes(5);
    private static final Logger LOGGER = LoggerFactory.getLogger(DeniedCallAuditor.class);

    private final AuditLog audit;
    private final Bucket lines = Bucket.builder()
            .addLimit(limit -> limit.capacity(LINES).refillGreedy(1, PAUSE))
            .build();
    private final AtomicLong untold = new AtomicLong();

    DeniedCallAuditor(AuditLog audit) {
        this.audit = audit;
    }

    /**
     * @param from the address of who called
     * @param why what was wrong with the proof
     */
    void write(String from, String call, String why) {
        if (!lines.tryConsume(1)) {
            untold.incrementAndGet();
            return;
        }
        long others = untold.getAndSet(0);
        String what = "from=" + from + " " + why + (others == 0 ? "" : "; " + others + " others were refused before");
        audit.write(ServerConfig.STRANGER, call, what, ErrorCode.OPERATOR_NEEDED.name())
                .whenComplete((written, failure) -> {
                    if (failure != null) {
                        LOGGER.error("that {} was refused is not in the audit log", call, failure);
                    }
                });
    }
}
