package io.peerlink.integration.security;

import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.FileSearch;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebSocketClient;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.server.edge.api.Access;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes a marker into every free-text field that a peer can send, and looks for it in the export and in the router's files. A new
 * text field of the protocol fails this test until it gets a marker, or is listed as an identifier or a credential.
 */
@Tag("parallel")
@Tag("extended")
final class PersonalDataIT {
    /** These select something, and the router validates their syntax. Names stay reserved after an erasure. */
    private static final String IDENTIFIERS = """
            AcknowledgeRequest.cursor AddMembersRequest.group AddMembersRequest.peers ChangeGroup.group ChangeGroup.peer
            ClearReactionRequest.conversation ClearReactionRequest.key CreateGroup.group CreateQueue.queue DeadLetterSelection.queue
            EditMessageRequest.conversation EraseSelfRequest.confirm EraseUserRequest.issuer EraseUserRequest.subject
            ExtendLeaseRequest.queue Hello.lost_leader Hello.name JoinGroup.group LeaseJobsRequest.queue LeaveGroup.group
            MarkRead.conversation MessageSelection.conversation PurgeJobsRequest.queue PutUserRequest.issuer RegisterRequest.name
            RejectRequest.cursor RevokeTokenRequest.id ScheduleSelection.conversation Send.in_reply_to Send.to SetBlocked.peer
            SetMuteRequest.conversation SetReactionRequest.conversation SetWebhookRequest.issuer SettleJobsRequest.queue
            UpdateGroupRequest.group UpdateQueueRequest.queue Watch.presence_of WebhookSelection.issuer PutGroupRequest.issuer
            PutGroupRequest.group ImportMessagesRequest.issuer ImportMessagesRequest.group ImportedMessage.in_reply_to
            PutImportMarksRequest.issuer ImportKey.name ImportKey.member Send.mentions Watch.channels ImportBlocksRequest.issuer
            ImportBlocksRequest.subject ImportBlocksRequest.blocked PutGroupRequest.pair_users SetFollowingRequest.conversation
            EndSignInsRequest.id SignInRequest.Code.issuer SignInRequest.Code.iss ImportRestrictionsRequest.issuer
            ImportRestrictionsRequest.group ImportRestrictionsRequest.former_readers NameSecrets.issuer
            SetChannelSubscriptionRequest.channel QuietHours.zone RequestSignInMailRequest.issuer""";

    /** The router accepts these only if they verify, or they are random secrets of an issuer. */
    private static final String CREDENTIALS = """
            Attach.invite_code Attach.public_key Attach.signature Attach.token RegisterRequest.invite_code
            RotateKeyRequest.new_public_key RotateKeyRequest.new_signature RotateKeyRequest.old_public_key
            RotateKeyRequest.old_signature SignInRequest.link SignInRequest.Code.code SignInRequest.Code.verifier
            SignInRequest.Code.redirect_uri SignInRequest.Code.invitation NameSecrets.secrets SetAddressRequest.code
            UnsubscribeRequest.code SetPushSubscriptionRequest.p256dh SetPushSubscriptionRequest.auth""";

    private enum Treatment {
        /** The export has it, and an erasure removes it. */
        PERSONAL,
        /** It is not the peer's content, so only an erasure covers it. */
        ERASED,
        /** It belongs to a group that outlives the peer. */
        KEPT,
        /** The router stores at most its hash. */
        NEVER_STORED
    }

    private record Marker(String field, Treatment treatment) {}

    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .with("tick = 200ms")
            .with("development = true")
            .with("webhooks.allow = [\"http://127.0.0.1:9\"]")
            .with("push.allow = [\"http://127.0.0.1:9\"]")
            .with("mail { host = localhost, port = 9, from = \"chat@example.com\", url = \"http://localhost\" }")
            .with(SHOP.config("sign-in { mail = true }"));

    private final WebClient web = WebClient.of(CLUSTER.leader());
    private final Map<String, Marker> markers = new LinkedHashMap<>();

    @Test
    void exportAndErasureCoverEveryTextField(@TempDir Path home) throws Exception {
        WebClient other = web.register("other");
        WebClient writer = writeAccount();
        writeMessages(writer, other);
        writeJobs(writer, other);
        writeGroups(writer, other);
        writeManagedGroups(writer);
        String newUser = signIn();
        WebClient reachable = writeContact(writer);
        String exported = export(writer, home) + export(reachable, home);
        Map<String, List<String>> storedBefore = storedMarkers();

        for (String user : List.of(newUser, reachable.get("/v1/me").text("name"))) {
            web.put("/v1/cluster/erasures/" + user, "{}").expect(202);
            await().until(() ->
                    !web.get("/v1/cluster/erasures/" + user).text("state").equals("HIDDEN"));
        }
        web.put("/v1/cluster/erasures/writer", "{'now':true}").expect(202);
        await().pollInterval(Duration.ofMillis(200))
                .until(() ->
                        web.get("/v1/cluster/erasures/writer").text("state").equals("PURGED"));

        Map<String, List<String>> storedAfter = storedMarkers();
        assertSoftly(softly -> {
            markers.forEach((text, marker) -> {
                Treatment treatment = marker.treatment();
                softly.assertThat(exported.contains(text) || treatment != Treatment.PERSONAL)
                        .as("%s (%s) is exported", marker, text)
                        .isTrue();
                softly.assertThat(storedBefore.containsKey(text))
                        .as("%s (%s) is stored before the erasure", marker, text)
                        .isEqualTo(treatment != Treatment.NEVER_STORED);
                softly.assertThat(storedAfter.containsKey(text))
                        .as("%s (%s) is stored after the purge, in %s", marker, text, storedAfter.get(text))
                        .isEqualTo(treatment == Treatment.KEPT);
            });
            softly.assertThat(textFields()).as("the protocol's text fields").isEqualTo(classifiedFields());
        });
    }

    private static String export(WebClient peer, Path home) throws Exception {
        ProcessBuilder export = ShellProcess.prepare(CLUSTER.servers(), home, "export");
        export.environment().put("PEERLINK_TOKEN", peer.token());
        return CommandResult.run(export, home, new byte[0]).assertStatus(0).output();
    }

    private String marker(String field, Treatment treatment) {
        String text = "marker-" + markers.size() + "-text";
        markers.put(text, new Marker(field, treatment));
        return text;
    }

    private String personal(String field) {
        return marker(field, Treatment.PERSONAL);
    }

    private WebClient writeAccount() {
        String key = marker("RegisterRequest.idempotency_key", Treatment.NEVER_STORED) + "-0123456789";
        WebClient writer = web.as(web.request("POST", "/v1/peers", "{\"name\":\"writer\"}", "Idempotency-Key", key)
                .expect(201)
                .text("token"));
        writer.put(
                        "/v1/me/profile",
                        "{'display_name':'%s','description':'%s','tags':['%s']}"
                                .formatted(
                                        personal("Profile.display_name"),
                                        personal("Profile.description"),
                                        personal("Profile.tags")))
                .expect(204);
        writer.post("/v1/tokens", "{'label':'" + personal("CreateTokenRequest.label") + "'}")
                .expect(201);
        writer.put(
                        "/v1/me/keys",
                        "{'encryption_key':'%s','signature':'%s'}"
                                .formatted(
                                        base64(marker("PublishKeys.encryption_key", Treatment.ERASED)),
                                        base64(marker("PublishKeys.signature", Treatment.ERASED))))
                .expect(204);
        // The webhook is not due during the test.
        String webhook = "{\"mode\":\"notify\",\"after\":\"1h\",\"url\":\"http://127.0.0.1:9/"
                + personal("SetWebhookRequest.url") + "\"}";
        writer.request(
                        "PUT",
                        "/v1/me/webhook",
                        webhook,
                        "Idempotency-Key",
                        marker("SetWebhookRequest.idempotency_key", Treatment.NEVER_STORED))
                .expect(200);
        writer.request(
                        "POST",
                        "/v1/me/webhook/rotate",
                        "",
                        "Idempotency-Key",
                        marker("WebhookSelection.idempotency_key", Treatment.NEVER_STORED))
                .expect(200);
        web.put("/v1/peers/writer/grant", "{'issuer':'shop'}").expect(204);
        writer.put("/v1/issuers/shop/users/u%7C" + marker("PutUserRequest.subject", Treatment.NEVER_STORED), "{}")
                .expect(200);
        try (WebSocketClient session = writer.webSocket()) {
            session.send("{'hello':{'protocol_version':1,'name':'writer','agent':'"
                    + marker("Hello.agent", Treatment.NEVER_STORED) + "'}}");
            session.expect("challenge");
            session.send("{'attach':{'token':'" + writer.token() + "'}}");
            session.expect("attached");
            session.send("{'requests':{'first_sequence':1,'requests':[{'send':{'to':'other','idempotency_key':'"
                    + marker("Send.idempotency_key", Treatment.NEVER_STORED) + "'}}]}}");
            session.expect("outcomes");
        }
        return writer;
    }

    /** Returns a user that a link has created. The export has these two texts as those of a profile and of a token. */
    private String signIn() {
        String link = web.post("/v1/sign-in-links", "{'issuer':'shop','new_users':1}")
                .column("links", "secret")
                .get(0);
        String request = "{\"link\":\"%s\",\"display_name\":\"%s\",\"label\":\"%s\"}"
                .formatted(
                        link,
                        marker("SignInRequest.display_name", Treatment.ERASED),
                        marker("SignInRequest.label", Treatment.ERASED));
        String key = marker("SignInRequest.idempotency_key", Treatment.NEVER_STORED) + "-0123456789";
        return web.request("POST", "/v1/sign-ins", request, "Idempotency-Key", key)
                .expect(201)
                .text("name");
    }

    /** Returns a user with an address and a push subscription. Its name derives from the address, which therefore needs no code. */
    private WebClient writeContact(WebClient backEnd) {
        String address = personal("SetAddressRequest.address") + "@example.com";
        String name = backEnd.put("/v1/issuers/shop/users/" + address, "{}")
                .expect(200)
                .text("name");
        String link = web.post("/v1/sign-in-links", "{'issuer':'shop','subjects':['" + name + "']}")
                .column("links", "secret")
                .getFirst();
        WebClient user = web.as(
                web.post("/v1/sign-ins", "{'link':'" + link + "'}").expect(201).text("token"));
        user.put("/v1/me/address", "{'address':'" + address + "'}").expect(200);
        // Any point of the curve serves as the device's key.
        String key = user.get("/v1/me/notifications").text("push_key");
        user.put(
                        "/v1/me/push",
                        "{'endpoint':'http://127.0.0.1:9/%s','app_url':'http://localhost/%s','p256dh':'%s','auth':'%s'}"
                                .formatted(
                                        marker("SetPushSubscriptionRequest.endpoint", Treatment.ERASED),
                                        marker("SetPushSubscriptionRequest.app_url", Treatment.ERASED),
                                        key,
                                        "A".repeat(22)))
                .expect(200);
        web.post(
                        "/v1/sign-ins/mail",
                        "{'issuer':'shop','address':'%s@example.com'}"
                                .formatted(marker("RequestSignInMailRequest.address", Treatment.NEVER_STORED)))
                .expect(202);
        return user;
    }

    /** Sends a message that has a marker in each of its fields. */
    private void send(WebClient writer, String target, int status) {
        writer.send(
                        target,
                        personal("Send.bodies"),
                        "Content-Type",
                        "text/" + personal("Send.content_type"),
                        "Peerlink-Header-" + personal("Header.name"),
                        personal("Header.value"),
                        "Idempotency-Key",
                        marker("SubmitRequest.idempotency_key", Treatment.NEVER_STORED))
                .expect(status);
    }

    private void writeMessages(WebClient writer, WebClient other) {
        send(writer, "other", 201);
        send(writer, "other?delay=1h", 202);
        other.send("writer", "unwanted").expect(201);
        String cursor = writer.get("/v1/inbox").column("items", "cursor").get(0);
        writer.post("/v1/inbox/reject", "{'cursor':'%s','reason':'%s'}".formatted(cursor, personal("Failure.reason")))
                .expect(204);
    }

    private void writeJobs(WebClient writer, WebClient other) {
        other.post("/v1/queues", "{'name':'jobs'}").expect(201);
        writer.post("/v1/queues/jobs/join", "").expect(204);
        other.send("jobs", "work").expect(201);
        String lease = writer.post("/v1/queues/jobs/leases?instance=" + personal("LeaseJobsRequest.instance"), "")
                .text("lease");
        writer.post(
                        "/v1/queues/jobs/leases/" + lease + "/reject",
                        "{'jobs':['jobs/1'],'reason':'" + personal("JobResult.reason") + "'}")
                .expect(204);
        send(writer, "jobs?order_key=" + personal("Send.order_key"), 201);
        send(writer, "jobs?delay=1h&order_key=" + personal("Send.order_key"), 202);
    }

    private void writeGroups(WebClient writer, WebClient other) {
        writer.post("/v1/groups", "{'name':'shared','title':'" + marker("CreateGroup.title", Treatment.KEPT) + "'}")
                .expect(201);
        other.post("/v1/groups/shared/join", "").expect(204);
        send(writer, "shared", 201);
        writer.send("shared", marker("Send.bodies", Treatment.ERASED)).expect(201);
        writer.request(
                        "PATCH",
                        "/v1/conversations/shared/messages/2",
                        personal("EditMessageRequest.body"),
                        "Content-Type",
                        "text/" + personal("EditMessageRequest.content_type"))
                .expect(200);
        other.send("shared", "hello").expect(201);
        writer.put("/v1/conversations/shared/messages/3/reactions/" + personal("SetReactionRequest.key"), "")
                .expect(204);

        writer.post(
                        "/v1/groups",
                        "{'name':'deleted','title':'%s','topic':'%s'}"
                                .formatted(
                                        marker("CreateGroup.title", Treatment.ERASED),
                                        marker("CreateGroup.topic", Treatment.ERASED)))
                .expect(201);
        writer.delete("/v1/groups/deleted").expect(204);
        // The erasure deletes a group that has no other member.
        writer.post("/v1/groups", "{'name':'alone'}").expect(201);
        writer.request(
                        "PATCH",
                        "/v1/groups/alone",
                        "{\"title\":\"%s\",\"topic\":\"%s\"}"
                                .formatted(
                                        marker("UpdateGroupRequest.title", Treatment.ERASED),
                                        marker("UpdateGroupRequest.topic", Treatment.ERASED)))
                .expect(200);
    }

    /** The writer is the issuer's back end. */
    private void writeManagedGroups(WebClient writer) {
        String subject = marker("PutGroupRequest.members", Treatment.NEVER_STORED);
        writer.put("/v1/issuers/shop/users/u%7C" + subject, "{}").expect(200);
        writer.put(
                        "/v1/issuers/shop/groups/order",
                        "{'members':['u|%s'],'title':'%s','topic':'%s'}"
                                .formatted(
                                        subject,
                                        marker("PutGroupRequest.title", Treatment.KEPT),
                                        marker("PutGroupRequest.topic", Treatment.KEPT)))
                .expect(200);
        send(writer, "order", 201);
        send(writer, "order?delay=1h", 202);
        writer.put("/v1/conversations/order/messages/1/reactions/" + personal("SetReactionRequest.key"), "")
                .expect(204);
        WebClient user = web.as(SHOP.valid("u|" + subject));
        String cursor = user.get("/v1/inbox").column("items", "cursor").get(0);
        user.post("/v1/inbox/reject", "{'cursor':'%s','reason':'%s'}".formatted(cursor, personal("Failure.reason")))
                .expect(204);
        writer.put("/v1/issuers/shop/groups/past", "{'history':'shared'}").expect(200);
        writer.post(
                        "/v1/issuers/shop/groups/past/import",
                        ("{'after':0,'messages':[{'sender':'u|%s','sent_at':'2020-01-01T00:00:00Z','text':'hello'},"
                                        + "{'sender':'writer','sent_at':'2020-01-01T00:00:00Z','text':'%s','content_type':'text/%s','headers':{'%s':'%s'}}]}")
                                .formatted(
                                        user(writer, "ImportedMessage.sender"),
                                        personal("ImportedMessage.body"),
                                        personal("ImportedMessage.content_type"),
                                        personal("Header.name"),
                                        personal("Header.value")))
                .expect(200);
        writer.post(
                        "/v1/issuers/shop/groups/past/import",
                        ("{'after':2,'messages':[{'sender':'u|%s','sent_at':'2020-01-01T00:00:00Z','text':'hello','mentions':['u|%s'],"
                                        + "'reactions':[{'key':'%s','users':['writer']},{'key':'ok','users':['u|%s']}]}]}")
                                .formatted(
                                        subject,
                                        user(writer, "ImportedMessage.mentions"),
                                        personal("ImportedReaction.key"),
                                        user(writer, "ImportedReaction.users")))
                .expect(200);
    }

    /** Creates a user whose subject has a marker. */
    private String user(WebClient backEnd, String field) {
        String subject = marker(field, Treatment.NEVER_STORED);
        backEnd.put("/v1/issuers/shop/users/u%7C" + subject, "{}").expect(200);
        return subject;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(ByteString.copyFromUtf8(text).toByteArray());
    }

    /** Returns the files that contain each stored marker. */
    private Map<String, List<String>> storedMarkers() throws IOException {
        Map<String, List<String>> stored = new LinkedHashMap<>();
        for (String text : markers.keySet()) {
            stored.put(text, FileSearch.containing(CLUSTER.leader().data(), text));
        }
        stored.values().removeIf(List::isEmpty);
        return stored;
    }

    private Set<String> classifiedFields() {
        return Stream.concat(
                        Stream.of(IDENTIFIERS, CREDENTIALS).flatMap(list -> Stream.of(list.split("\\s+"))),
                        markers.values().stream().map(Marker::field))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the strings and byte strings in the frames of a session, and in every request with which a peer changes the state. */
    private static Set<String> textFields() {
        List<Descriptor> requests = Operations.all().stream()
                .filter(operation -> !operation.is(Operation.Trait.READ_ONLY) && operation.access() != Access.OPERATOR)
                .map(operation -> operation.request().getDescriptorForType())
                .toList();
        return Stream.concat(Stream.of(ClientFrame.getDescriptor()), requests.stream())
                .flatMap(PersonalDataIT::textFields)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> textFields(Descriptor message) {
        return message.getFields().stream().flatMap(PersonalDataIT::textFields);
    }

    private static Stream<String> textFields(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> textFields(field.getMessageType());
            case STRING, BYTE_STRING -> Stream.of(field.getFullName().replace("peerlink.v1.", ""));
            default -> Stream.empty();
        };
    }
}
