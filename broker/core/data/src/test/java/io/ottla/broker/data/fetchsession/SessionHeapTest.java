package io.ottla.broker.data.fetchsession;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Fetch sessions take a limited share of the budget for state. */
class SessionHeapTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final int SLOTS = 1_000;
    private static final String LONG_NAME = "t".repeat(2_000);

    private final StateBudget budget = new StateBudget(LIMIT_BYTES, kind -> {});
    private final SessionRequests client = new SessionRequests(SLOTS, budget);

    private List<Integer> openAll() {
        List<Integer> ids = new ArrayList<>();
        for (int id = open(); id != 0; id = open()) {
            ids.add(id);
        }
        return ids;
    }

    private int open() {
        var answer = client.full(0, 0, LONG_NAME);
        assertThat(SessionRequests.names(answer)).containsExactly(LONG_NAME);
        return answer.sessionId();
    }

    @Test
    void aFetchWithoutRoomIsServedWithoutASession() {
        List<Integer> ids = openAll();
        assertThat(ids).hasSizeBetween(10, 100);
        assertThat(budget.usedBytes(StateKind.SESSIONS)).isBetween(LIMIT_BYTES / 5L, LIMIT_BYTES / 4L);

        ids.forEach(id -> client.full(id, FetchSessionRequest.FINAL_EPOCH));

        assertThat(budget.usedBytes()).isZero();
        assertThat(open()).isNotZero();
    }

    @Test
    void aSessionThatOutgrowsTheRoomIsEvicted() {
        int id = open();
        List<FetchPartition> many = IntStream.range(0, 2_000)
                .mapToObj(index -> SessionRequests.at("topic-" + index, 0))
                .toList();

        assertThat(client.incremental(id, 1, many, List.of()))
                .isEqualTo(new FetchContext.Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND));
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void idleSessionsMakeRoomForNewOnes() {
        openAll();
        client.nowMs += FetchSessionCache.EVICTION_MS + 1;

        assertThat(open()).isNotZero();
    }

    @Test
    void idleSessionsGiveWayToOtherState() {
        open();
        budget.open(StateKind.GROUPS).set(LIMIT_BYTES * 9L / 10);
        client.nowMs += FetchSessionCache.EVICTION_MS + 1;

        client.full(0, FetchSessionRequest.FINAL_EPOCH, "other");

        assertThat(budget.usedBytes(StateKind.SESSIONS)).isZero();
    }

    @Test
    void onlyFollowersGetSessionsWhenTheBudgetIsSpent() {
        budget.open(StateKind.METADATA).set(LIMIT_BYTES);

        assertThat(open()).isZero();
        assertThat(client.fullOfFollower(LONG_NAME).sessionId()).isNotZero();
    }
}
