package io.peerlink.integration.notification;

import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the members and channels of one test, in the issuer "club" of a router in development mode. */
record Club(WebClient operator) {
    static final String ISSUER =
            "access.issuers += { name = club, sign-in { mail = true }, sends-per-minute = 0, manage-rooms = true }";

    /** @param address the subject, from which the name derives */
    record Member(String name, String address, WebClient web) {
        /** Returns the sequence of the message. */
        long say(String to, String text) {
            String id = web.send(to, text, "Content-Type", "text/plain; charset=utf-8")
                    .expect(201)
                    .text("id");
            return Long.parseLong(id.substring(id.indexOf('/') + 1));
        }
    }

    static String unique(String start) {
        return start + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Creates a user who has not signed in, and returns its name. */
    String user(String subject, String displayName) {
        return operator.put("/v1/issuers/club/users/" + subject, "{'display_name':'" + displayName + "'}")
                .expect(200)
                .text("name");
    }

    Member member(String displayName) {
        String address = unique("m") + "@example.com";
        String name = user(address, displayName);
        return new Member(name, address, signIn(name));
    }

    WebClient signIn(String name) {
        return redeem(operator.post("/v1/sign-in-links", "{'issuer':'club','subjects':['" + name + "']}")
                .column("links", "secret")
                .getFirst());
    }

    WebClient redeem(String link) {
        return operator.as(operator.post("/v1/sign-ins", "{'link':'" + link + "'}")
                .expect(201)
                .text("token"));
    }

    WebResponse askForLink(String address) {
        return operator.request(
                "POST",
                "/v1/sign-ins/mail",
                "{\"issuer\":\"club\",\"address\":\"" + address + "\"}",
                "X-Forwarded-Host",
                "evil.example.org");
    }

    String channel(String title, Member... members) {
        String name = unique("room-");
        String names =
                Stream.of(members).map(member -> "'" + member.name() + "'").collect(Collectors.joining(","));
        operator.put(
                        "/v1/issuers/club/groups/" + name,
                        "{'channel':true,'title':'%s','members':[%s]}".formatted(title, names))
                .expect(200);
        return name;
    }
}
