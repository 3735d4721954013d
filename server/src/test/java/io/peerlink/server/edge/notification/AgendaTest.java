package io.peerlink.server.edge.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.ContactView;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AgendaTest {
    private final Agenda agenda = new Agenda();

    @Test
    void aUserIsVisitedOnceAtItsEarliestTime() {
        agenda.add("ann", 30);
        agenda.add("ben", 20);
        agenda.add("ann", 10);
        agenda.add("ann", 40);

        assertThat(List.of(agenda.take(), agenda.take())).containsExactly("ann", "ben");
        assertThat(agenda.nextMs()).isEqualTo(ContactView.NEVER);
    }

    @Test
    void aMessageDuringAVisitCausesAnotherAfterIt() {
        agenda.add("ann", 10);
        agenda.take();

        agenda.add("ann", 20);
        assertThat(agenda.nextMs()).isEqualTo(ContactView.NEVER);
        agenda.finish("ann", ContactView.NEVER);

        assertThat(agenda.nextMs()).isEqualTo(20);
    }
}
