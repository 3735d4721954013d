package io.peerlink.statemachine;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.log.v1.SignInCommand;

/**
 * The log and table formats that this version supports.
 *
 * <p>The <i>cluster format</i> is the log format that the leader writes. A leader raises it to {@link #OLDEST_WRITTEN} at once, and further only when
 * every member supports the next one. The table format follows from it, so a router writes nothing that an older member cannot read.
 */
public final class Formats {
    /** The first released log format, which is also the format of an empty state. */
    public static final int BASELINE = 10;

    /** Adds the expiry of deliveries by their recipient, and keeps confirmed inbox entries for a peer's slower sessions. */
    public static final int SESSION_DELIVERY = 11;

    /** Adds API tokens, requests without a session, idempotency keys, message headers and the expiry of receipts. */
    public static final int TOKENS_AND_HEADERS = 12;

    /** Adds work queues, rejected messages, the reply index, conversation lists, inbox shares and profiles. */
    public static final int QUEUES_AND_CHAT = 13;

    /**
     * Adds JWT subject binding, name recovery, idempotency keys in sessions, lease handling for outages and prefetching workers,
     * trimming by the leader's plan, schedules, cancellation, retraction, erasure and queue administration.
     */
    public static final int APPLICATIONS = 14;

    /** The format of version 0.4. It adds proposals, edits, reactions, mutes and retention per group, ties schedules and webhooks to their credentials, and extends erasure to failure reasons. */
    public static final int VERSION_0_4 = 15;

    /** The format of version 0.5. It adds managed groups, suspension, the rules of issuers and a cursor for receipts, charges edits, records the lineage of tokens, and keeps the final states of trimmed messages. */
    public static final int VERSION_0_5 = 16;

    /** The format of version 0.6. It adds the feed, imports and the versions of edits, keeps restrictions in force, remembers ended leases and tokens, and deletes the history of a group. */
    public static final int VERSION_0_6 = 17;

    /** The format of version 0.7. It adds channels, threads, mentions, rooms for two and the marks of imports. */
    public static final int VERSION_0_7 = 18;

    /** The format of version 0.8. It adds followed threads, topics and sign-ins, records the configured retentions, erases dropped mentions, and gives places in a room for two. */
    public static final int VERSION_0_8 = 19;

    /** The format of version 0.9. It adds guests, daily limits, secrets for names, any number of followers, the index of groups by size, and notifications by push and mail. */
    public static final int VERSION_0_9 = 20;

    /** The lowest log format that this version writes and serves clients in. Every router of its cluster must support it. */
    public static final int OLDEST_WRITTEN = VERSION_0_8;

    /** The highest log format that this version reads and writes. */
    public static final int NEWEST = VERSION_0_9;

    private static final int BASELINE_TABLES = 3;
    private static final int SESSION_DELIVERY_TABLES = 4;
    private static final int TOKENS_AND_HEADERS_TABLES = 5;
    private static final int QUEUES_AND_CHAT_TABLES = 6;
    private static final int APPLICATIONS_TABLES = 7;
    private static final int VERSION_0_4_TABLES = 8;
    private static final int VERSION_0_5_TABLES = 9;
    private static final int VERSION_0_6_TABLES = 10;
    private static final int VERSION_0_7_TABLES = 11;
    private static final int VERSION_0_8_TABLES = 12;
    private static final int VERSION_0_9_TABLES = 13;

    private Formats() {}

    /** Refuses a log entry that this version cannot apply. The message says how to proceed. */
    public static void requireReadable(int format, LogPosition position) {
        if (format >= BASELINE && format <= NEWEST) {
            return;
        }
        String entry = "log entry " + position.term() + ":" + position.index() + " has format " + format;
        if (format < BASELINE) {
            throw new UnsupportedFormatException(entry + ", but the oldest supported format is " + BASELINE
                    + "; start the first release on this data, take a checkpoint on every router"
                    + " (peerlink cluster checkpoint), then upgrade");
        }
        throw new UnsupportedFormatException(
                entry + ", but the newest supported format is " + NEWEST + "; upgrade this router");
    }

    /** Returns the cluster format that the leader needs to write this command. A router of an older format halts on it. */
    public static int of(Command command) {
        return switch (command.getKindCase()) {
            case REGISTER_PEER, OPEN_SESSION, CLOSE_SESSION, SESSION_REQUESTS, ADVANCE_CURSOR, TICK, COMPARE_STATE ->
                OLDEST_WRITTEN;
            case ROTATE_KEY, CREATE_INVITE, REVOKE_INVITE, LOCK_PEER, CREATE_TOKEN, REVOKE_TOKEN, PEER_REQUEST ->
                OLDEST_WRITTEN;
            case QUEUE_COMMAND, FREE_NAME, ASSIGN_PEER, TRIM, WITHDRAW, CANCEL_SCHEDULE, ERASE_PEER, COMPLETE_PURGE ->
                OLDEST_WRITTEN;
            case PADDING, GRANT_BACK_END, WEBHOOK_COMMAND, WEBHOOK_PROGRESS, PROPOSAL, RECORD_RETENTIONS ->
                OLDEST_WRITTEN;
            case CHAT_COMMAND, KIND_NOT_SET -> OLDEST_WRITTEN;
            // The entry that carries this command has the new format.
            case RAISE_FORMAT -> OLDEST_WRITTEN;
            case BACK_END_COMMAND -> of(command.getBackEndCommand());
            case OPERATOR_COMMAND -> of(command.getOperatorCommand());
            case SIGN_IN_COMMAND -> of(command.getSignInCommand());
            case CONTACT_COMMAND -> VERSION_0_9;
        };
    }

    private static int of(SignInCommand command) {
        return command.hasRenew()
                        || !command.getSignIn().getInvitation().isEmpty()
                        || !command.getCreateLinks().getAddress().isEmpty()
                ? VERSION_0_9
                : OLDEST_WRITTEN;
    }

    public static int of(OperatorCommand command) {
        return switch (command.getKindCase()) {
            case CANCEL_SCHEDULE, REMOVE_WEBHOOK, APPOINT_OWNER, HOLD, KIND_NOT_SET -> VERSION_0_4;
            case SUSPEND, CHANGE_GROUP -> VERSION_0_5;
        };
    }

    private static boolean hasRoomFields(BackEndCommand.Imported message) {
        return message.getThread() != 0
                || message.getMentionsCount() > 0
                || message.getEditedAtMs() != 0
                || message.getReactionsCount() > 0;
    }

    public static int of(BackEndCommand command) {
        if (command.hasImportRestrictions()
                || command.hasImportNameSecrets()
                || command.getPutUser().hasRole()
                || command.getPutUser().getHidePresence()
                || command.getAddMembers().hasVisibleAfter()) {
            return VERSION_0_9;
        }
        if (command.getPutGroup().getPairUsersCount() > 0
                || !command.getPutGroup().getGroup().getTopic().isEmpty()) {
            return VERSION_0_8;
        }
        if (command.hasPutImportMarks()
                || command.hasImportBlocks()
                || command.getImportMessages().getMessagesList().stream().anyMatch(Formats::hasRoomFields)) {
            return VERSION_0_7;
        }
        if (command.hasImportMessages()) {
            return VERSION_0_6;
        }
        return command.hasPutGroup()
                        || command.getByOperator()
                        || command.getPutUser().hasSuspended()
                ? VERSION_0_5
                : APPLICATIONS;
    }

    /** Returns the table format that corresponds to a cluster format. */
    public static int tables(int clusterFormat) {
        if (clusterFormat >= VERSION_0_9) {
            return VERSION_0_9_TABLES;
        }
        if (clusterFormat >= VERSION_0_8) {
            return VERSION_0_8_TABLES;
        }
        if (clusterFormat >= VERSION_0_7) {
            return VERSION_0_7_TABLES;
        }
        if (clusterFormat >= VERSION_0_6) {
            return VERSION_0_6_TABLES;
        }
        if (clusterFormat >= VERSION_0_5) {
            return VERSION_0_5_TABLES;
        }
        if (clusterFormat >= VERSION_0_4) {
            return VERSION_0_4_TABLES;
        }
        if (clusterFormat >= APPLICATIONS) {
            return APPLICATIONS_TABLES;
        }
        if (clusterFormat >= QUEUES_AND_CHAT) {
            return QUEUES_AND_CHAT_TABLES;
        }
        if (clusterFormat >= TOKENS_AND_HEADERS) {
            return TOKENS_AND_HEADERS_TABLES;
        }
        return clusterFormat >= SESSION_DELIVERY ? SESSION_DELIVERY_TABLES : BASELINE_TABLES;
    }

    /** Returns true if this version can open tables of this format. */
    public static boolean readsTables(int tableFormat) {
        return tableFormat >= BASELINE_TABLES && tableFormat <= tables(NEWEST);
    }

    /** Returns the table formats that this version opens, for error messages. */
    public static String readableTables() {
        return "formats " + BASELINE_TABLES + " to " + tables(NEWEST);
    }
}
