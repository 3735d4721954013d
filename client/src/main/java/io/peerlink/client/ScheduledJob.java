package io.peerlink.client;

/**
 * A job that enters its queue at a later time.
 *
 * @param sender the peer that scheduled it
 * @param schedule its due time and content
 */
public record ScheduledJob(String sender, Schedule schedule) {}
