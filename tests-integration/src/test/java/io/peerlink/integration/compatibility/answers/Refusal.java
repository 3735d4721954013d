package io.peerlink.integration.compatibility.answers;

import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An entry in the list of deliberate refusals.
 *
 * @param requests matches the start of {@link Probe#describe}
 * @param reason a quotation from the changelog
 */
record Refusal(String code, Pattern requests, String reason) {
    static final String FILE = "tests-integration/src/test/refusals.txt";

    static List<Refusal> listed() throws IOException {
        return Files.readAllLines(Checkout.root().resolve(FILE)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Refusal::parse)
                .toList();
    }

    private static Refusal parse(String line) {
        String[] columns = line.split(" +\\| +", 3);
        if (columns.length < 3 || columns[2].isBlank()) {
            throw new IllegalArgumentException(FILE + " needs three columns in: " + line);
        }
        return new Refusal(columns[0], Pattern.compile(columns[1]), columns[2].strip());
    }

    boolean explains(Answer answer) {
        return answer.code().equals(code)
                && requests.matcher(answer.request().describe()).lookingAt();
    }
}
