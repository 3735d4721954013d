package com.example.shop;

import io.peerlink.client.Job;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Handles the jobs. */
@Component
class Ledger {
    private final JdbcTemplate database;

    Ledger(JdbcTemplate database) {
        this.database = database;
    }

    /** A job can run again, so its id is the row's key. */
    void book(Job job) {
        database.update("merge into ledger (job, entry) key (job) values (?, ?)", job.id().toString(), job.text());
    }
}
