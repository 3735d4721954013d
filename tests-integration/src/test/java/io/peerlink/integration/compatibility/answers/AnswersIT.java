package io.peerlink.integration.compatibility.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.compatibility.Baseline;
import io.peerlink.integration.structure.Checkout;
import io.peerlink.integration.support.web.OpenApi;
import io.peerlink.testkit.internal.EmbeddedRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An HTTP request that a release accepted stays accepted, unless the changelog gives a reason. Each response matches its schema. */
@Tag("extended")
final class AnswersIT {
    @Test
    void whatAReleaseAcceptedStaysAccepted() throws IOException {
        // Most requests are in several baselines, and run once.
        Map<Probe, List<String>> acceptedBy = new LinkedHashMap<>();
        for (Path baseline : Baseline.all(Baseline.ANSWERS)) {
            String release = baseline.getName(baseline.getNameCount() - 2).toString();
            Answers.read(baseline).stream()
                    .filter(Answer::isAccepted)
                    .forEach(answer -> acceptedBy
                            .computeIfAbsent(answer.request(), request -> new ArrayList<>())
                            .add(release));
        }
        List<Refusal> listed = Refusal.listed();

        List<Answer> refused = ask(List.copyOf(acceptedBy.keySet())).stream()
                .filter(answer -> !answer.isAccepted())
                .toList();

        List<String> unexplained = refused.stream()
                .filter(answer -> listed.stream().noneMatch(refusal -> refusal.explains(answer)))
                .map(answer -> "%d %s | %s | accepted by %s"
                        .formatted(
                                answer.status(),
                                answer.code(),
                                answer.request().describe(),
                                acceptedBy.get(answer.request())))
                .toList();
        assertThat(unexplained)
                .withFailMessage(
                        "%d of %d accepted requests are now refused, and %s gives no reason:%n%s",
                        unexplained.size(), acceptedBy.size(), Refusal.FILE, String.join("\n", unexplained))
                .isEmpty();
        assertThat(listed)
                .as("each entry of %s explains a refusal", Refusal.FILE)
                .allMatch(refusal -> refused.stream().anyMatch(refusal::explains));
    }

    private static List<Answer> ask(List<Probe> probes) throws IOException {
        SoftAssertions schemas = new SoftAssertions();
        try (Prober prober = new Prober(
                (method, target, response) -> schemas.check(() -> OpenApi.check(method, target, response)))) {
            EmbeddedRouter router = EmbeddedRouter.start(prober.settings());
            try {
                List<Answer> answers = prober.ask(router.webAddress().toString(), probes);
                schemas.assertAll();
                return answers;
            } finally {
                router.close();
            }
        }
    }

    @Test
    void theChangelogHasTheReasonForEachRefusal() throws IOException {
        String changelog =
                Files.readString(Checkout.root().resolve("CHANGELOG.md")).replaceAll("\\s+", " ");

        assertThat(Refusal.listed()).allMatch(refusal -> changelog.contains(refusal.reason()));
    }

    /** If this fails for a new baseline, {@link Scene} lacks an object that the operation needs. */
    @Test
    void eachBaselineHasAnAcceptedRequestForEachOperation() throws IOException {
        for (Path baseline : Baseline.all(Baseline.ANSWERS)) {
            assertThat(Answers.neverAccepted(Answers.read(baseline)))
                    .as("%s", baseline)
                    .isEmpty();
        }
    }
}
