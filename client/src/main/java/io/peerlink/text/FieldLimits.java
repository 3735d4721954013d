package io.peerlink.text;

/** The fixed limits that the router enforces, and that clients check before they send. Lengths count characters. */
public final class FieldLimits {
    public static final int CONTENT_TYPE_LENGTH_MAX = 127;
    public static final int DESCRIPTION_MAX = 1_000;
    public static final int DISPLAY_NAME_MAX = 64;
    public static final int MENTIONS_MAX = 50;
    public static final int TAGS_MAX = 16;
    public static final int TITLE_MAX = 100;
    public static final int WATCHED_CHANNELS_MAX = 100;

    private FieldLimits() {}
}
