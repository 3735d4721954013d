package io.peerlink.server.edge.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class QueryLimiterTest {
    private static final long HALF = QueryLimiter.ANSWER_BYTES_MAX / 2;

    private final QueryLimiter open = new QueryLimiter();

    private QueryLimiter.Query begin(String peer) {
        return open.begin(peer).orElseThrow();
    }

    @Test
    void limitsConcurrentQueriesPerPeer() {
        List<QueryLimiter.Query> greedy = new ArrayList<>();
        for (int i = 0; i < QueryLimiter.PER_PEER_MAX; i++) {
            greedy.add(begin("greedy"));
        }

        assertThat(open.begin("greedy")).isEmpty();
        assertThat(open.begin("modest")).isPresent();

        greedy.get(0).release();
        assertThat(greedy.get(0).isWanted()).isFalse();
        assertThat(open.begin("greedy"))
                .as("the query is cancelled but still running")
                .isEmpty();
        greedy.get(0).answered(0);
        assertThat(open.begin("greedy")).isPresent();
        greedy.get(0).release();
        assertThat(open.begin("greedy")).as("release is idempotent").isEmpty();
    }

    @Test
    void peerThatReadsNoResponsesGetsHalfTheBudget() {
        begin("deaf").answered(HALF);

        assertThat(begin("deaf").hasRoom()).isFalse();
        assertThat(begin("other").hasRoom()).isTrue();
        begin("other").answered(HALF / 2);
        assertThat(begin("other").hasRoom()).isFalse();
        assertThat(begin("third").hasRoom()).isTrue();
    }

    @Test
    void readingAResponseReleasesItsBytes() {
        QueryLimiter.Query taken = begin("peer");
        taken.answered(HALF);
        taken.release();

        assertThat(begin("peer").hasRoom()).isTrue();
    }

    @Test
    void responseToCancelledQueryIsNotCharged() {
        QueryLimiter.Query cancelled = begin("peer");
        cancelled.release();
        cancelled.answered(2 * HALF);

        assertThat(begin("peer").hasRoom()).isTrue();
    }
}
