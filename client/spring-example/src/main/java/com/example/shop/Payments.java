package com.example.shop;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import org.springframework.context.annotation.DependsOn;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A transactional outbox: a job exists if and only if its payment was committed. */
@Component
@DependsOn("ledgerQueue")
class Payments {
    private final JdbcTemplate database;
    private final PeerLinkClient peerLink;

    Payments(JdbcTemplate database, PeerLinkClient peerLink) {
        this.database = database;
        this.peerLink = peerLink;
    }

    // [example]
    @Transactional
    public void pay(String customer, int cents) {
        // The row lock makes one customer's outbox ids follow the order of the commits.
        database.update("merge into customers (name, last_payment) key (name) values (?, ?)", customer, cents);
        database.update("insert into outbox (customer, entry) values (?, ?)", customer, customer + " paid " + cents);
    }

    @Scheduled(fixedDelay = 200)
    public void relay() {
        for (var row : database.queryForList("select * from outbox order by id limit 100")) {
            peerLink.send(OutgoingMessage.text("ledger", String.valueOf(row.get("entry")))
                    .withOrderKey(String.valueOf(row.get("customer")))
                    .withIdempotencyKey("outbox-" + row.get("id"))
                    .withoutReceipts());
            database.update("delete from outbox where id = ?", row.get("id"));
        }
    }
    // [example]
}
