package io.peerlink.integration.cli;

import static io.peerlink.integration.cli.ImportSite.SHOP;
import static io.peerlink.integration.cli.ImportSite.member;
import static io.peerlink.integration.cli.ImportSite.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.identity.JwtNames;
import io.peerlink.integration.support.web.WebClient;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Moves a community through an export, twice, and checks that every restriction arrives. */
@Tag("parallel")
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MoveIT {
    private static final String ANN = "ann@example.com";

    private final ImportSite old = new ImportSite("sign-in {}");
    private final ImportSite site = new ImportSite("sign-in {}");

    private static WebClient user(ImportSite at, String subject) {
        return at.api.as(SHOP.valid(subject));
    }

    private static String put(ImportSite at, String subject, String fields) {
        return at.api
                .put("/v1/issuers/shop/users/" + subject, fields)
                .expect(200)
                .text("name");
    }

    private void add(String group, String user) {
        old.api
                .put("/v1/issuers/shop/groups/" + group, "{'members':['%s']}".formatted(user))
                .expect(200);
    }

    private void say(String group, String text) {
        old.api.send(group, text).expect(201);
    }

    private List<String> history(String user, String group) {
        return user(site, user).get("/v1/conversations/" + group + "/messages").column("messages", "text");
    }

    @BeforeAll
    void move() {
        List.of(ANN, "late", "reader", "new", "shy").forEach(user -> put(old, user, "{}"));
        put(old, "spammer", "{'suspended':true}");
        put(old, "gus", "{'role':'guest'}");
        old.api
                .as("")
                .post("/v1/peers/" + put(old, "locked", "{}") + "/lock", "")
                .expect(201);
        user(old, "shy").put("/v1/me/presence/hidden", "").expect(204);
        for (String group : List.of("board", "opened")) {
            add(group, ANN);
            say(group, "early");
            add(group, "late");
            say(group, "middle");
        }
        old.api
                .request("PATCH", "/v1/groups/opened", "{\"history\":\"shared\",\"private\":false}")
                .expect(200);
        say("opened", "shared");
        old.api
                .post("/v1/groups/opened/members", "{'names':['reader'],'role':'reader'}")
                .expect(200);
        user(old, "reader").post("/v1/groups/opened/leave", "").expect(204);

        site.moveFrom(old);
        site.moveFrom(old);
    }

    @AfterAll
    void close() {
        old.close();
        site.close();
    }

    @Test
    void usersWithoutARoomKeepTheirRestrictions() {
        user(site, "spammer").get("/v1/me").expect(403, "SUSPENDED");
        user(site, "locked").get("/v1/me").expect(403, "SUSPENDED");
        user(site, "gus").post("/v1/groups/opened/join", "").expect(404, "UNKNOWN_NAME");
        assertThat(site.backEnd.move().user("shy").join().presenceHidden()).isTrue();
    }

    @Test
    void membersReadWhatTheyCouldReadBefore() {
        assertThat(history(ANN, "board")).containsExactly("early", "middle");
        assertThat(history("late", "board")).containsExactly("middle");
        assertThat(history("late", "opened")).containsExactly("middle", "shared");

        site.api.put("/v1/issuers/shop/groups/board", "{'members':['new']}").expect(200);
        user(site, "new").post("/v1/groups/opened/join", "").expect(204);
        assertThat(history("new", "board")).isEmpty();
        assertThat(history("new", "opened")).containsExactly("shared");
    }

    @Test
    void formerReaderRejoinsAsAReader() {
        user(site, "reader").post("/v1/groups/opened/join", "").expect(204);

        user(site, "reader").send("opened", "hello").expect(403, "READ_ONLY");
    }

    @Test
    void nameRevealsNoAddressAndSurvivesTheMove() {
        String name = user(old, ANN).get("/v1/me").text("name");

        assertThat(name).matches("shop\\.[0-9a-f]{32}").isNotEqualTo(JwtNames.of("shop", ANN));
        assertThat(user(site, ANN).get("/v1/me").text("name")).isEqualTo(name);
        assertThat(put(site, "eve@example.com", "{}")).isNotEqualTo(put(old, "eve@example.com", "{}"));
    }

    @Test
    void nameFromBeforeTheSecretStays() {
        String name = JwtNames.of("shop", "old@example.com");
        site.importLines("{'type':'user','name':'%s'}".formatted(name));

        assertThat(user(site, "old@example.com").get("/v1/me").text("name")).isEqualTo(name);
        assertThat(put(site, "Old@example.com", "{}")).isEqualTo(name);
    }

    @Test
    void limitNeedNotNameAStoredMessageAndSurvivesStages() {
        String group = "{'type':'group','group':'staged','history':'joined'}";
        String first = message("staged", "ida", 1, "'id':'staged/40','text':'one'");
        String second = message("staged", "ida", 2, "'id':'staged/44','text':'two'");
        site.importLines(group, first);

        site.importLines(
                group,
                first,
                second,
                member("staged", "ida"),
                "{'type':'member','group':'staged','user':'jon','visible_after':42}");

        assertThat(history("ida", "staged")).containsExactly("one", "two");
        assertThat(history("jon", "staged")).containsExactly("two");
        assertThatThrownBy(() -> site.importLines("{'type':'member','group':'open','user':'jon','visible_after':1}"))
                .hasMessageContaining("visible_after needs a group");
    }
}
