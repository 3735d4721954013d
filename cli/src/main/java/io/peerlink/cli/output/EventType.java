package io.peerlink.cli.output;

import io.peerlink.client.GroupRole;
import io.peerlink.client.Receipt;

/** Every {@code type} of the JSON output. Scripts depend on these values, so a released one never changes. */
public enum EventType {
    RECEIVED("received"),
    SENT("sent"),
    SCHEDULED("scheduled"),
    SCHEDULE_CANCELLED("schedule_cancelled"),
    SCHEDULE_SENT("schedule_sent"),
    SCHEDULE_FAILED("schedule_failed"),
    RETRACTED("retracted"),
    EDITED("edited"),
    REACTED("reacted"),
    UNREACTED("unreacted"),
    MUTED("muted"),
    UNMUTED("unmuted"),
    REVISION("revision"),
    DELIVERED("delivered"),
    READ("read"),
    LEFT("left"),
    EXPIRED("expired"),
    FAILED("failed"),
    CANCELLED("cancelled"),
    CONFIRMED("confirmed"),
    ATTEMPT_FAILED("attempt_failed"),
    REJECTED("rejected"),
    QUEUE_CREATED("queue_created"),
    JOBS_CANCELLED("jobs_cancelled"),
    REGISTERED("registered"),
    GROUP_CREATED("groupcreated"),
    JOINED("joined"),
    LEFT_GROUP("left_group"),
    WEBHOOK_SECRET("webhook_secret"),
    WEBHOOK_TESTED("webhook_tested"),
    WEBHOOK_REMOVED("webhook_removed"),
    MARKED_READ("markedread"),
    KEY_ACCEPTED("key_accepted"),
    ERROR("error"),
    PROFILE("profile"),
    MEMBERSHIP("membership"),
    MESSAGE("message"),
    INVITATION("invitation"),
    TOKEN("token"),
    WEBHOOK("webhook"),
    CONTACT("contact"),
    FAILURE_REASON("failure_reason"),
    INSTANCE_LABEL("instance_label"),
    INVITED("invited", "Invited"),
    REMOVED("removed", "Removed"),
    BANNED("banned", "Banned"),
    UNBANNED("unbanned", "Unbanned"),
    SUSPENDED("suspended", "Suspended"),
    UNSUSPENDED("unsuspended", "Unsuspended"),
    DELETED("deleted", "Deleted"),
    MADE_READER("made_reader", "Made reader"),
    MADE_GUEST("made_guest", "Made guest"),
    MADE_MEMBER("made_member", "Made member"),
    MADE_ADMIN("made_admin", "Made admin"),
    MADE_OWNER("made_owner", "Made owner"),
    BLOCKED("blocked", "Blocked"),
    UNBLOCKED("unblocked", "Unblocked"),
    NEW_KEY_FOR("new_key_for", "New key for"),
    ERASED("erased", "Erased"),
    LISTED("listed", "Listed"),
    UNLISTED("unlisted", "Unlisted"),
    HID_PRESENCE_OF("hid_presence_of", "Hid presence of"),
    SHOWED_PRESENCE_OF("showed_presence_of", "Showed presence of"),
    UPDATED("updated", "Updated"),
    PAUSED("paused", "Paused"),
    RESUMED("resumed", "Resumed"),
    RETRIED("retried", "Retried"),
    PURGED("purged", "Purged");

    private final String json;
    private final String verb;

    EventType(String json) {
        this(json, "");
    }

    EventType(String json, String verb) {
        this.json = json;
        this.verb = verb;
    }

    public String json() {
        return json;
    }

    /** Returns the words that begin a change's line of text; empty if the event words its own line. */
    public String verb() {
        return verb;
    }

    public static EventType of(GroupRole role) {
        return switch (role) {
            case READER -> MADE_READER;
            case MEMBER -> MADE_MEMBER;
            case ADMIN -> MADE_ADMIN;
            case OWNER -> MADE_OWNER;
        };
    }

    static EventType of(Receipt.Kind kind) {
        return switch (kind) {
            case DELIVERED -> DELIVERED;
            case READ -> READ;
            case LEFT -> LEFT;
            case EXPIRED -> EXPIRED;
            case FAILED -> FAILED;
            case CANCELLED -> CANCELLED;
        };
    }

    static EventType of(OutputEvent.Handled.Result result) {
        return switch (result) {
            case CONFIRMED -> CONFIRMED;
            case ATTEMPT_FAILED -> ATTEMPT_FAILED;
            case REJECTED -> REJECTED;
        };
    }
}
