package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.OutboxGrpc;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.RecipientStatus;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A unary call must not deny a change that may have happened, or return part of a list as the whole. */
final class QueryResultTest extends ClientFixture {
    private static final MessageId MESSAGE = new MessageId("alice~bob", 1);

    private final FakeRouter router = router("r1");

    @Test
    void anUnansweredChangeHasAnUnknownOutcome() {
        List.of(QueuesGrpc.getServiceDescriptor(), OutboxGrpc.getServiceDescriptor())
                .forEach(service -> service.getMethods().forEach(method -> router.serve(method, request -> null)));
        PeerLinkClient client =
                start(builder(router).requestTimeout(Duration.ofMillis(300))).connect();
        WorkQueue queue = client.queue("jobs");

        CompletableFuture<?> read = queue.info();
        List<CompletableFuture<?>> changes = List.of(
                queue.purgeWaiting(),
                queue.purge(),
                queue.retry(),
                queue.pause(),
                client.retract(MESSAGE),
                client.cancel(MESSAGE),
                client.schedules().cancel(1));

        assertThat(changes).map(ClientFixture::errorOf).containsOnly(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(errorOf(read)).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void aRefusalIsDefiniteUnlessAnEarlierResponseWasLost() {
        Iterator<Status> responses = List.of(Status.PERMISSION_DENIED, Status.UNAVAILABLE, Status.PERMISSION_DENIED)
                .iterator();
        router.serve(OutboxGrpc.getRetractMessageMethod(), request -> {
            throw responses.next().asRuntimeException();
        });
        PeerLinkClient client = connect(router);

        assertThat(errorOf(client.retract(MESSAGE))).isEqualTo(ErrorCode.NOT_PERMITTED);
        assertThat(errorOf(client.retract(MESSAGE))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aPurgeThatFailsHalfwayDoesNotLookRefused() {
        router.serve(QueuesGrpc.getPurgeDeadLettersMethod(), request -> {
            if (request.getFirstSequence() > 0) {
                throw Status.PERMISSION_DENIED.asRuntimeException();
            }
            return DeadLetterChange.newBuilder().setCount(5).setNextSequence(6).build();
        });

        assertThat(errorOf(connect(router).queue("jobs").purge())).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aRetractionDoesNotReturnPartOfItsRecipients() {
        router.serve(
                OutboxGrpc.getRetractMessageMethod(),
                request -> GetStatusResponse.newBuilder()
                        .setConversation("team")
                        .addRecipients(RecipientStatus.newBuilder().setPeer("bob"))
                        .setMore(true)
                        .build());

        // This router fails the query for the second page.
        assertThat(errorOf(connect(router).retract(MESSAGE))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aLongListIsComplete() {
        int total = 100_001;
        router.serve(QueuesGrpc.getListQueuesMethod(), request -> {
            int after = Integer.parseInt("0" + request.getAfterQueue());
            int last = Math.min(total, after + request.getPageSize());
            ListQueuesResponse.Builder page = ListQueuesResponse.newBuilder().setMore(last < total);
            for (int number = after + 1; number <= last; number++) {
                page.addQueuesBuilder().setQueue(Integer.toString(number));
            }
            return page.build();
        });

        assertThat(connect(router).queues().join().size()).isEqualTo(total);
    }

    @Test
    void aListThatCannotContinueFails() {
        router.serve(
                QueuesGrpc.getListQueuesMethod(),
                request -> ListQueuesResponse.newBuilder().setMore(true).build());

        assertThat(errorOf(connect(router).queues())).isEqualTo(ErrorCode.PROTOCOL_VIOLATION);
    }

    @Test
    void aRouterThatWouldIgnoreAFieldDoesNotGetTheCall() {
        router.supportedFormat = 19;

        assertThat(errorOf(connect(router).backEnd("shop").move().nameSecrets()))
                .isEqualTo(ErrorCode.UPGRADE_PENDING);
    }
}
