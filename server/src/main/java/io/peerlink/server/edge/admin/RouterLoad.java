package io.peerlink.server.edge.admin;

/**
 * This router's load statistics.
 *
 * @param requests the requests from sessions and unary calls since startup
 * @param deliveries the messages, receipts and jobs pushed or polled since startup
 * @param backlog the messages and receipts pending in all inboxes, up to a few seconds stale
 * @param commitP99Micros the p99 latency to commit and apply recent log entries; 0 if there were none
 * @param residentBytes the resident memory of the process; 0 if unknown
 */
public record RouterLoad(long requests, long deliveries, long backlog, long commitP99Micros, long residentBytes) {}
