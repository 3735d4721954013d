package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.ConnectionState;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.Job;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.Notice;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.Schedule;
import io.peerlink.client.Schedules;
import io.peerlink.client.Subscription;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Schedules, cancellation, retraction and erasure through the SDK. */
@Tag("parallel")
final class OutboxIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("tick = 100ms");

    OutboxIT() {
        super(ROUTER);
    }

    @Test
    void aScheduleIsSentWhenDueAndANoticeGivesItsId() {
        PeerLinkClient ann = connect("ann");
        PeerLinkClient ben = connect("ben");
        List<Notice> notices = new CopyOnWriteArrayList<>();
        ann.onNotice(notices::add);
        ann.subscribeToReceipts();
        Schedules schedules = ann.schedules();
        Schedule later = schedules
                .sendAt(OutgoingMessage.text("ben", "later"), Instant.now().plusSeconds(3_600))
                .join();
        OutgoingMessage once = OutgoingMessage.text("ben", "soon").withIdempotencyKey("once");
        Schedule soon = schedules.sendAfter(once, Duration.ofMillis(500)).join();
        assertThat(schedules.sendAfter(once, Duration.ofMillis(500)).join()).isEqualTo(soon);

        await().until(() -> !notices.isEmpty());

        MessageId id = new MessageId("ann~ben", 1);
        assertThat(notices)
                .singleElement()
                .isInstanceOfSatisfying(
                        Notice.ScheduleSent.class,
                        sent -> assertThat(sent.message()).isEqualTo(id));
        assertThat(ben.status(id).join().sentAt()).isAfterOrEqualTo(soon.dueAt());
        assertThat(schedules.cancel(soon.id()).join().message()).contains(id);
        assertThat(schedules.list("ben", "", 0).join().items())
                .extracting(schedule -> schedule.content().orElseThrow().text().orElseThrow())
                .containsExactly("later");
        assertThat(failureOf(ben.schedules().cancel(later.id()))).isEqualTo(ErrorCode.UNKNOWN_SCHEDULE);
        assertThat(schedules.cancel(later.id()).join().state()).isEqualTo(Schedule.State.CANCELLED);
        assertThat(failureOf(schedules.sendAt(
                        once.withIdempotencyKey("far"), Instant.now().plus(Duration.ofDays(366)))))
                .isEqualTo(ErrorCode.BAD_SCHEDULE);
    }

    @Test
    void aCancelledMessageThatIsPrefetchedDoesNotReachTheHandler() {
        PeerLinkClient cy = connect("cy");
        PeerLinkClient di = connect("di");
        List<IncomingMessage> handled = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        MessageId running = send(cy, di, "running");
        MessageId prefetched = send(cy, di, "prefetched");
        MessageId kept = send(cy, di, "kept");
        Subscription subscription = di.subscribe(message -> {
            handled.add(message);
            resumed.join();
        });
        await().until(() -> handled.size() == 1 && subscription.waiting() == 3);

        assertThat(failureOf(di.cancel(prefetched))).isEqualTo(ErrorCode.NOT_PERMITTED);
        cy.cancel(prefetched).join();
        cy.cancel(running).join();
        await().until(handled.get(0)::hasEnded);
        resumed.complete(null);

        cy.track(kept).delivered("di").join();
        assertThat(handled).extracting(IncomingMessage::text).containsExactly("running", "kept");
        assertThat(state(cy, running)).isEqualTo(MessageStatus.State.CANCELLED);
        assertThat(failureOf(cy.track(prefetched).delivered("di"))).isEqualTo(ErrorCode.MESSAGE_CANCELLED);
        assertThat(cy.cancel(kept).join().recipients().get(0).state()).isEqualTo(MessageStatus.State.DELIVERED);
    }

    @Test
    void aCancelledJobAbortsItsHandlerLongBeforeTheNextExtension() {
        PeerLinkClient boss = connect("boss");
        PeerLinkClient hand = connect("hand");
        boss.queue("renders")
                .create(QueueOptions.defaults().withLease(Duration.ofHours(1)))
                .join();
        hand.queue("renders").join().join();
        MessageId id = boss.send(OutgoingMessage.text("renders", "wrong")).id();
        CompletableFuture<Job> started = new CompletableFuture<>();
        hand.queue("renders").work(job -> {
            started.complete(job);
            throw job.aborted().join();
        });
        Job job = started.join();
        // A request on the session follows the worker's Watch frame.
        hand.block("nobody").join();

        boss.cancel(id).join();

        assertThat(job.aborted())
                .succeedsWithin(PATIENCE)
                .extracting(PeerLinkException::code)
                .isEqualTo(ErrorCode.MESSAGE_CANCELLED);
        assertThat(failureOf(boss.track(id).worker())).isEqualTo(ErrorCode.MESSAGE_CANCELLED);
        assertThat(boss.queue("renders").info().join().totals()).isEqualTo(new QueueInfo.Totals(1, 0, 0, 0, 1));
    }

    @Test
    void aCancelledRequestEndsItsWait() {
        PeerLinkClient ed = connect("ed");
        connect("flo");
        CompletableFuture<HistoryMessage> reply =
                ed.requestAsync(OutgoingMessage.text("flo", "well?"), Duration.ofHours(1));
        await().ignoreExceptions()
                .until(() -> ed.cancel(new MessageId("flo", 1)).join().sender().equals("ed"));

        assertThat(failureOf(reply)).isEqualTo(ErrorCode.MESSAGE_CANCELLED);
    }

    @Test
    void sealedMessagesCanBeScheduledAndRetracted(@TempDir Path keys) {
        PeerLinkClient gus = connect(builder(Identity.generate("gus")).endToEnd(keys.resolve("gus")));
        PeerLinkClient hal = connect(builder(Identity.generate("hal")).endToEnd(keys.resolve("hal")));
        hal.keyPublished().join();
        List<Object> events = new CopyOnWriteArrayList<>();
        hal.onNotice(notice -> events.add(((Notice.Retracted) notice).upToSequence()));
        hal.subscribe(message -> events.add(message.text()));
        gus.schedules()
                .sendAfter(OutgoingMessage.text("hal", "hunter2").sealed(), Duration.ZERO)
                .join();
        await().until(() -> events.contains("hunter2"));

        assertThat(gus.retract(new MessageId("hal", 1)).join().retracted()).isTrue();

        await().untilAsserted(() -> assertThat(events).containsExactly("hunter2", 1L));
        HistoryMessage stub = hal.history("gus", 0, 0).join().messages().get(0);
        assertThat(stub.isRetracted()).isTrue();
        assertThat(stub.body()).isEmpty();
    }

    @Test
    void anErasedPeerLosesAllItsSessionsAndItsName() {
        Identity identity = Identity.generate("ivy");
        PeerLinkClient ivy = connect(builder(identity));
        PeerLinkClient phone = connect(builder(identity));
        assertThat(failureOf(ivy.erase("ann"))).isEqualTo(ErrorCode.BAD_REQUEST);

        ivy.erase("ivy").join();

        await().until(() -> ivy.state() == ConnectionState.REFUSED && phone.state() == ConnectionState.REFUSED);
        assertThatThrownBy(() -> connect("ivy")).isInstanceOf(PeerLinkException.class);
        assertThat(failureOf(connect("jo").sendAsync(OutgoingMessage.text("ivy", "hello"))))
                .isEqualTo(ErrorCode.UNKNOWN_NAME);
    }
}
