package io.peerlink.integration.soak.load;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A service registers, uses tokens, schedules, a group of its own and a webhook, and erases itself. */
final class ServiceScenario {
    private final Residents residents;
    private final long round;
    private final String webhookUrl;
    private final Actor backEnd;

    ServiceScenario(Residents residents, long round, String webhookUrl) {
        this.residents = residents;
        this.round = round;
        this.webhookUrl = webhookUrl;
        backEnd = residents.backEnd().at(residents.router(round + 1));
    }

    void run() {
        Actor service = residents.register("service-" + round, round);
        try {
            service.put("me/profile", Map.of("display_name", service.name(), "listed", round % 2 == 0));
            useTokens(service);
            useTokens(backEnd);
            exchangeMessages(service);
            useSchedules(service, residents.hooked().name());
            useSchedules(backEnd, residents.hooked().name());
            runGroup(service);
            useWebhook(service);
        } finally {
            service.delete("me?confirm=" + service.name());
        }
    }

    private void useTokens(Actor owner) {
        owner.post("tokens", Map.of("scopes", List.of("send"), "ttl", "5s"));
        String id = owner.post("tokens", Map.of("scopes", List.of("send")))
                .get("id")
                .getAsString();
        owner.delete("tokens/" + id + "?compromised=" + (round % 2 == 0));
    }

    private void exchangeMessages(Actor service) {
        long request = backEnd.send(service.name());
        JsonObject page = service.get("inbox?wait=10s");
        service.send(backEnd.name(), "in_reply_to=back-end~" + service.name() + "/" + request);
        backEnd.get(Actor.message(service.name(), request) + "/reply?wait=1s");
        service.post("inbox/reject", Map.of("cursor", page.get("cursor"), "reason", "not now"));
        backEnd.post(Actor.message(service.name(), backEnd.send(service.name())) + "/cancel");
        backEnd.send(service.name(), "ttl=1s");
        service.put("blocked/" + residents.roamer().name());
    }

    private static void useSchedules(Actor sender, String recipient) {
        sender.schedule(recipient, "1s");
        sender.delete(sender.schedule(recipient, "1h"));
    }

    /** The ban and the unanswered invitation must end with the group. */
    private void runGroup(Actor owner) {
        String name = "team-" + round;
        String group = "groups/" + name;
        Actor agent = residents.agent();
        owner.post("groups", Map.of("name", name, "private", round % 2 == 0));
        owner.put(group + "/invitations/" + agent.name());
        agent.post(group + "/join");
        residents.census().addMembers(name, owner, agent);
        owner.put(group + "/invitations/" + residents.hooked().name());
        owner.put(group + "/bans/" + residents.roamer().name());
        owner.send(name);
        agent.send(name);
        owner.put(group + "/members/" + agent.name(), Map.of("role", "reader"));
        agent.post(group + "/leave");
        if (round % 3 != 0) {
            // In the other rounds, the owner's erasure deletes the group.
            owner.delete(group);
        }
    }

    private void useWebhook(Actor service) {
        boolean fails = round % 3 == 0;
        service.put(
                "me/webhook",
                round % 4 == 0
                        ? Map.of("url", webhookUrl, "mode", "notify", "after", "1s")
                        : Map.of("url", webhookUrl + (fails ? WebhookEndpoint.FAILING : "")));
        service.post("me/webhook/rotate");
        backEnd.send(service.name());
        Pause.of(Duration.ofSeconds(3));
        if (round % 5 == 0) {
            service.delete("me/webhook");
        }
    }
}
