package com.example.shop;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Runs on every replica, and creates one job per night. */
@Component
class NightlyClose {
    private final PeerLinkClient peerLink;

    NightlyClose(PeerLinkClient peerLink) {
        this.peerLink = peerLink;
    }

    // [example]
    @Scheduled(cron = "0 0 3 * * *", zone = "UTC")
    void tonight() {
        closeDay(LocalDate.now(ZoneOffset.UTC).minusDays(1));
    }

    void closeDay(LocalDate day) {
        peerLink.send(OutgoingMessage.text("ledger", "closed " + day).withIdempotencyKey("close-" + day).withoutReceipts());
    }
    // [example]
}
