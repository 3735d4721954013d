package io.peerlink.cli.output;

/** The values of {@code --output}. */
public enum OutputFormat {
    /** One line per event, for pipes. */
    PLAIN,
    /** Aligned and coloured, for terminals. */
    TABLE,
    /** One JSON object per line. */
    JSON
}
