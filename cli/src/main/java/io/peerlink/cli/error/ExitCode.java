package io.peerlink.cli.error;

import io.peerlink.client.ErrorCode;
import io.peerlink.schema.ErrorSchema;
import java.util.stream.Stream;

/** Exit codes of every command; scripts rely on them. */
public enum ExitCode {
    OK(0),
    FAILED(1),
    USAGE(2),
    NOT_FOUND(3),
    CONFLICT(4),
    UNAVAILABLE(5),
    UNKNOWN_OUTCOME(6),
    NOT_AUTHORISED(7),
    /** The message was sent, but did not reach the state that {@code --wait} requires. Repeating the command would send a duplicate. */
    NOT_YET_THERE(8);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** Returns the exit code for an error code. */
    public static ExitCode of(ErrorCode code) {
        int number = ErrorSchema.traits(code.name()).getExit();
        return Stream.of(values())
                .filter(exit -> exit.number == number)
                .findFirst()
                .orElseThrow();
    }
}
