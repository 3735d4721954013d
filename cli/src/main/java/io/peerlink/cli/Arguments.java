package io.peerlink.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Detects arguments that are not valid in the locale's encoding. The JVM replaces their malformed bytes with U+FFFD. */
final class Arguments {
    private Arguments() {}

    static boolean areDecoded(String... arguments) {
        return Stream.of(arguments).allMatch(argument -> argument.indexOf(UserText.REPLACEMENT) < 0)
                || commandLineHoldsReplacement();
    }

    static CliException malformed() {
        return new CliException(
                ExitCode.USAGE,
                "USAGE",
                "the text is not valid " + System.getProperty("native.encoding") + ", the encoding of this locale",
                "set the terminal and the locale to the same encoding, or pipe UTF-8 into: send TO -");
    }

    /** Returns true if the user really passed U+FFFD. Only Linux exposes the raw command line. */
    private static boolean commandLineHoldsReplacement() {
        try {
            String encoded = new String(String.valueOf(UserText.REPLACEMENT).getBytes(UTF_8), ISO_8859_1);
            return Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).contains(encoded);
        } catch (IOException e) {
            return false;
        }
    }
}
