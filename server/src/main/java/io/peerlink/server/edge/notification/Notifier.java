package io.peerlink.server.edge.notification;

import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.edge.webhook.GuardedPoster;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/** Assembles the parts that send pushes and mail. It starts no thread before that is needed. Thread-safe. */
public final class Notifier implements AutoCloseable {
    private static final int FAILURES_MAX = 20;

    private final ServerConfig config;
    private final Recipients recipients;
    private final Activity activity = new Activity();
    private final PushSender pushes;
    private final Optional<Mailer> mailer;
    private final ClusterTime clock;
    private final NotificationDispatcher dispatcher;

    /**
     * @param changes submits the leader's own commands
     * @param work runs reads after a command
     */
    public Notifier(
            ServerConfig config,
            GuardedPoster poster,
            LinearizableReads reads,
            ContactChanges changes,
            ClusterTime clock,
            RandomGenerator random,
            Executor work) {
        this.config = config;
        this.clock = clock;
        this.recipients = new Recipients(config, reads, changes, new Keys(reads, changes, random, work));
        this.pushes = new PushSender(poster, config.webhooks().timeout(), clock);
        this.mailer = config.notifications().mail().map(mail -> new Mailer(mail, clock::millis));
        this.dispatcher = new NotificationDispatcher(reads, clock::millis, this::media);
    }

    private List<Medium> media() {
        List<Medium> media = new ArrayList<>();
        if (sendsPushes()) {
            media.add(new PushMedium(recipients, pushes, activity, clock::millis));
        }
        mailer.ifPresent(sender -> media.add(
                new MailMedium(config.notifications().mail().orElseThrow(), recipients, sender, clock::millis)));
        return media;
    }

    public void setLeading(boolean leads) {
        if (config.hasCommunity()) {
            dispatcher.setLeading(leads);
        }
    }

    /** Runs on the apply thread, so it only hands off work. */
    public void onApplied(List<Effect> effects) {
        dispatcher.onApplied(effects);
    }

    /** Returns the counts by the name of the medium. */
    public Map<String, Tally> tallies() {
        return Map.of("push", pushes.tally(), "mail", mailer.map(Mailer::tally).orElseGet(() -> new Tally(List::of)));
    }

    public boolean isLeading() {
        return dispatcher.isLeading();
    }

    /** Describes the first of the push services and relays whose last attempt failed; none on a follower. */
    public List<String> failures() {
        return tallies().values().stream()
                .filter(_ -> isLeading())
                .flatMap(tally -> tally.failures().stream())
                .sorted()
                .limit(FAILURES_MAX)
                .toList();
    }

    boolean sendsPushes() {
        return config.hasCommunity() && !config.notifications().pushServices().isEmpty();
    }

    void reportActivity(Principal caller, boolean active) {
        if (active) {
            activity.started(caller.peer(), caller.tokenHash(), clock.millis());
        } else if (activity.ended(caller.peer(), caller.tokenHash())) {
            dispatcher.visitNow(caller.peer());
        }
    }

    Keys keys() {
        return recipients.keys();
    }

    PushSender pushes() {
        return pushes;
    }

    Optional<Mailer> mailer() {
        return mailer;
    }

    @Override
    public void close() {
        dispatcher.close();
        pushes.close();
        mailer.ifPresent(Mailer::close);
    }
}
