package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.protocol.v1.JobAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls every operation as an issuer's user. Each test has a control without the issuer's rules, which shows that the calls can do harm. */
@Tag("parallel")
@Tag("extended")
final class UserBoundariesIT {
    private static final String ISOLATED = "derive-names = always, isolated = true";
    private static final Map<String, String> SETTINGS = Map.of(
            "north",
            ISOLATED,
            "south",
            ISOLATED,
            "open",
            "derive-names = always",
            "plain",
            "derive-names = always",
            "wide",
            "derive-names = always",
            "wide-too",
            "derive-names = always",
            "checked",
            "derive-names = always, profiles = back-end, reactions = emoji",
            "unchecked",
            "derive-names = always");
    private static final Map<String, TestIssuer> ISSUERS =
            SETTINGS.keySet().stream().collect(Collectors.toMap(name -> name, TestIssuer::new));

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own(SETTINGS.keySet().stream()
            .map(name -> Objects.requireNonNull(ISSUERS.get(name)).config(Objects.requireNonNull(SETTINGS.get(name))))
            .toArray(String[]::new));

    private static final Map<String, Application> APPLICATIONS = new HashMap<>();

    private static final AtomicInteger PROBES = new AtomicInteger();

    /** All issuers share one set of names, so a creation reveals that a name is taken. The caller's own group must also outlast the calls. */
    private static final Pattern NOT_COMPARED =
            Pattern.compile("(?s)create_group|create_queue|/PutGroup|group: \"probe-.*delete");

    private final OperationSweep sweep = new OperationSweep(ROUTER.address());

    /** An issuer whose users 42 and 7 have a profile, a direct conversation, a public group, a queue and a managed group. */
    private record Application(String issuer, WebClient backEnd, WebClient first, WebClient second) {
        static Application of(String issuer) {
            return APPLICATIONS.computeIfAbsent(issuer, Application::create);
        }

        private static Application create(String issuer) {
            WebClient web = ROUTER.web();
            Application app = new Application(
                    issuer,
                    web.register(issuer + "-api"),
                    web.as(Objects.requireNonNull(ISSUERS.get(issuer)).valid("42")),
                    web.as(Objects.requireNonNull(ISSUERS.get(issuer)).valid("7")));
            web.put("/v1/peers/" + issuer + "-api/grant", "{'issuer':'" + issuer + "'}")
                    .expect(204);
            String secret = app.secret();
            for (String user : List.of("42", "7")) {
                app.backEnd
                        .put("/v1/issuers/" + issuer + "/users/" + user, "{'display_name':'" + secret + "'}")
                        .expect(200);
            }
            app.backEnd
                    .put(
                            "/v1/issuers/" + issuer + "/groups/" + issuer + "-order",
                            "{'members':['42','7'],'title':'" + secret + "'}")
                    .expect(200);
            app.second
                    .post("/v1/groups", "{'name':'" + issuer + "-club','history':'shared','title':'" + secret + "'}")
                    .expect(201);
            app.second.post("/v1/queues", "{'name':'" + issuer + "-jobs'}").expect(201);
            app.first.post("/v1/groups/" + issuer + "-club/join", "").expect(204);
            app.second
                    .put("/v1/groups/" + issuer + "-jobs/invitations/" + name(app.first), "")
                    .expect(204);
            app.first.post("/v1/queues/" + issuer + "-jobs/join", "").expect(204);
            String key = Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8));
            app.first
                    .put("/v1/me/keys", "{'encryption_key':'" + key + "','signature':'" + key + "'}")
                    .expect(204);
            Stream.concat(Stream.of(name(app.first)), app.groups().stream())
                    .forEach(to -> app.second.send(to, secret).expect(201));
            return app;
        }

        String secret() {
            return "secret-of-" + issuer;
        }

        List<String> groups() {
            return List.of(issuer + "-order", issuer + "-club", issuer + "-jobs");
        }

        /** Aims at one user and at everything that it takes part in, and also at these further subjects. */
        OperationSweep.Aim aimAt(WebClient user, List<String> further, Map<String, Object> values) {
            String direct = Stream.of(name(first), name(second)).sorted().collect(Collectors.joining("~"));
            Map<String, Object> all = new HashMap<>(Map.of("issuer", issuer, "subject", "42"));
            all.putAll(values);
            return new OperationSweep.Aim(
                    name(user),
                    Stream.of(List.of(name(user), direct), groups(), further)
                            .flatMap(List::stream)
                            .toList(),
                    all,
                    "mark-");
        }
    }

    private static String name(WebClient user) {
        return user.get("/v1/me").expect(200).text("name");
    }

    @AfterEach
    void close() {
        sweep.close();
    }

    @ParameterizedTest
    @CsvSource({"north, south", "south, open", "plain, north"})
    void nothingCrossesTheBoundaryOfAnIsolatedIssuer(String from, String to) {
        assertThat(crossings(Application.of(from), Application.of(to))).isEmpty();
    }

    @Test
    void withoutIsolationTheSameCallsCross() {
        assertThat(crossings(Application.of("wide"), Application.of("wide-too")))
                .containsExactly("read", "presence", "changed");
    }

    @ParameterizedTest
    @CsvSource({"north, south, user", "south, open, user", "plain, north, user", "north, south, back end"})
    void everyNameAcrossTheBoundaryIsAnsweredLikeAnUnusedOne(String from, String to, String caller) {
        Application intruders = Application.of(from);
        assertThat(answersUnlikeThoseForUnusedNames(
                        caller.equals("user") ? intruders.first() : intruders.backEnd(), from, Application.of(to)))
                .isEmpty();
    }

    @Test
    void withoutIsolationTheAnswersDiffer() {
        assertThat(answersUnlikeThoseForUnusedNames(
                        Application.of("wide").second(), "wide", Application.of("wide-too")))
                .hasSizeGreaterThan(20);
    }

    /** Makes each call with the victims' names, and again with an "x" after each name. */
    private List<String> answersUnlikeThoseForUnusedNames(WebClient caller, String issuer, Application victims) {
        String own = "probe-" + PROBES.incrementAndGet();
        caller.post("/v1/groups", "{'name':'" + own + "'}").expect(201);
        String deleted = victims.issuer() + "-deleted-" + own;
        victims.second().post("/v1/groups", "{'name':'" + deleted + "'}").expect(201);
        victims.second().delete("/v1/groups/" + deleted).expect(204);
        List<String> hidden = Stream.concat(Stream.of(name(victims.first()), deleted), victims.groups().stream())
                .toList();
        Pattern anyHidden = Pattern.compile("(" + String.join("|", hidden) + ")x?");

        List<String> differences = new ArrayList<>();
        for (String target : hidden.subList(0, 3)) {
            List<Map<String, String>> answers = new ArrayList<>();
            for (String suffix : List.of("", "x")) {
                String direct =
                        Stream.of(name(caller), hidden.get(0) + suffix).sorted().collect(Collectors.joining("~"));
                // The later targets are groups, which only requests about the caller's own group name as a peer.
                List<String> subjects = target.equals(hidden.get(0))
                        ? Stream.concat(Stream.of(own, direct), hidden.stream().map(name -> name + suffix))
                                .toList()
                        : List.of(own);
                Map<String, String> byRequest = new TreeMap<>();
                sweep.matching(
                                caller.token(),
                                new OperationSweep.Aim(target + suffix, subjects, Map.of("issuer", issuer), "mark-"),
                                call -> anyHidden.matcher(call).find()
                                        && !NOT_COMPARED.matcher(call).find())
                        .forEach((request, answer) -> byRequest.put(
                                comparable(request.getDescriptorForType().getName() + " " + request, anyHidden),
                                comparable(answer, anyHidden)));
                answers.add(byRequest);
            }
            assertThat(answers.get(0).keySet())
                    .isNotEmpty()
                    .isEqualTo(answers.get(1).keySet());
            answers.get(0).forEach((request, answer) -> {
                if (!answer.equals(answers.get(1).get(request))) {
                    differences.add(request + " -> " + answer + ", unused: "
                            + answers.get(1).get(request));
                }
            });
        }
        return differences;
    }

    private static String comparable(String text, Pattern names) {
        return names.matcher(text)
                .replaceAll("$1")
                .replaceAll("\\w*(at_ms|revision): \\S+", "")
                .replaceAll("\\s+", " ");
    }

    private List<String> crossings(Application intruders, Application victims) {
        String own = intruders.issuer() + "-for-" + victims.issuer();
        intruders.first().post("/v1/groups", "{'name':'" + own + "'}").expect(201);
        Map<Message, String> before = viewOf(victims);

        String learned = String.join(
                "\n",
                sweep.all(intruders.first().token(), victims.aimAt(victims.first(), List.of(own), Map.of()))
                        .values());

        List<String> crossings = new ArrayList<>();
        if (learned.contains(victims.secret())) {
            crossings.add("read");
        }
        if (learned.contains("PRESENCE_ONLINE") || learned.contains("last_seen_ms")) {
            crossings.add("presence");
        }
        if (!viewOf(victims).equals(before)) {
            crossings.add("changed");
        }
        return crossings;
    }

    /** Returns all that the user 42 can read about its own application, apart from what changes with time. */
    private Map<Message, String> viewOf(Application app) {
        Map<Message, String> view = sweep.reads(app.first().token(), app.aimAt(app.second(), List.of(), Map.of()));
        view.replaceAll((request, response) ->
                response.replaceAll("(?m)^ *(last_seen_ms|state: PRESENCE_|oldest_ready_age).*\n", ""));
        assertThat(view.values().toString()).contains(app.secret());
        return view;
    }

    @Test
    void aUserWhoseTextsAreCheckedStoresNoFreeText() {
        assertThat(textsThatOthersRead("checked", "interact receive self")).isEmpty();
    }

    @Test
    void withoutTheRulesTheSameCallsStoreText() {
        assertThat(textsThatOthersRead("unchecked", "send receive self"))
                .contains("bodies", "display_name", "key", "reason", "instance");
    }

    /** Returns the fields whose text, written by the user 42, the user 7 or the back end can read. */
    private Set<String> textsThatOthersRead(String issuer, String scopes) {
        Application app = Application.of(issuer);
        String writer = Objects.requireNonNull(ISSUERS.get(issuer)).scoped("42", scopes);
        // The writer has a message of its own to edit. The application sent it.
        app.backEnd()
                .put("/v1/issuers/" + issuer + "/groups/" + issuer + "-relayed", "{'members':['42','7']}")
                .expect(200);
        app.first().send(issuer + "-relayed", "checked text").expect(201);
        String cursor = app.first().get("/v1/inbox").column("items", "cursor").get(1);
        OperationSweep.Aim aim = app.aimAt(
                app.second(),
                List.of(issuer + "-relayed"),
                Map.of("RejectRequest.cursor", cursor, "action", JobAction.JOB_REJECT.getValueDescriptor()));

        sweep.all(writer, aim);

        OperationSweep.Aim atWriter = app.aimAt(app.first(), List.of(issuer + "-relayed"), Map.of());
        String read = Stream.of(app.second(), app.backEnd())
                .flatMap(reader -> sweep.reads(reader.token(), atWriter).values().stream())
                .collect(Collectors.joining("\n"));
        assertThat(read).as("the rejections took effect").contains("STATE_FAILED", "JOB_DEAD");
        return Pattern.compile("mark-(\\w+)")
                .matcher(read)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }
}
