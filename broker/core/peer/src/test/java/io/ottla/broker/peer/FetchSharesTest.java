package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many connections fetch within a third of 96 MiB, and each wants 10 MiB. */
class FetchSharesTest {
    private static final int MIB = 1 << 20;
    private static final int BUDGET = 32 * MIB;
    private static final ByteBuffer RECORDS = ByteBuffer.allocate(40 * MIB);

    private final TimerLoop loop = new TimerLoop();
    private final FetchMemory memory = new FetchMemory(3L * BUDGET, loop);

    private List<Connection> fetching(int count, FetchShares budget) {
        List<Connection> all =
                Stream.generate(() -> new Connection(budget)).limit(count).toList();
        all.forEach(Connection::fetch);
        return all;
    }

    private static List<Connection> sent(List<Connection> all) {
        return all.stream().filter(each -> each.leader != null).toList();
    }

    private static int askedBytes(List<Connection> all) {
        return sent(all).stream().mapToInt(each -> each.request.maxBytes()).sum();
    }

    @Test
    void aHundredCatchUpsTakeTurnsWithinTheBudget() {
        List<Connection> all = fetching(100, memory.catchUp());
        assertThat(memory.catchUp().waitingFetches()).isGreaterThan(60);

        for (int round = 0; round < 10; round++) {
            assertThat(askedBytes(all)).isBetween(BUDGET / 2, BUDGET);
            sent(all).forEach(Connection::copyFully);
        }

        assertThat(all).allMatch(each -> each.responses >= 2);
    }

    @Test
    void memoryIsHeldUntilTheResponseIsFreed() {
        List<Connection> all = fetching(100, memory.catchUp());
        List<Connection> first = sent(all);

        first.forEach(each -> each.answer(MIB));
        assertThat(sent(all)).isEmpty();
        assertThat(memory.catchUp().receivedBytes()).isEqualTo((long) first.size() * MIB);

        first.forEach(each -> each.answer.free());
        assertThat(sent(all)).hasSizeGreaterThanOrEqualTo(first.size());
        assertThat(memory.catchUp().receivedBytes()).isZero();
        assertThat(first).allMatch(each -> each.frees == 1);
    }

    @Test
    void aFailedFetchGivesItsShareBack() {
        List<Connection> all = fetching(100, memory.catchUp());

        while (!sent(all).isEmpty()) {
            sent(all).forEach(each -> each.end(new Outcome.TimedOut<>()));
        }

        assertThat(memory.catchUp().waitingFetches()).isZero();
    }

    @Test
    void frozenLeadersKeepNoCatchUpFromTellingItsPosition() {
        List<Connection> all = fetching(100, memory.catchUp());

        loop.advance(FetchShares.WAIT_MAX_MS);

        assertThat(sent(all)).hasSize(100);
        assertThat(all.getLast().request.maxBytes()).isEqualTo(FetchShares.SHARE_MIN_BYTES);
    }

    @Test
    void freshFetchesNeverWaitAndStayWithinTheBudget() {
        fetching(100, memory.catchUp());
        List<Connection> all = fetching(100, memory.fresh());

        for (int round = 0; round < 10; round++) {
            assertThat(sent(all)).hasSize(100);
            assertThat(askedBytes(all)).isLessThanOrEqualTo(BUDGET + 100 * FetchShares.SHARE_MIN_BYTES);
            all.forEach(Connection::copyFully);
        }
    }

    @Test
    void idleConnectionsLeaveRoomForABusyOne() {
        List<Connection> all = fetching(100, memory.fresh());

        for (int round = 0; round < 10; round++) {
            all.subList(0, 99).forEach(each -> each.copy(0));
            all.getLast().copyFully();
        }

        assertThat(all.getLast().request.maxBytes()).isGreaterThanOrEqualTo(2 * MIB);
    }

    @Test
    void aBusyConnectionThatIsAloneGetsWhatItWants() {
        Connection alone = fetching(1, memory.fresh()).getFirst();

        Stream.generate(() -> alone).limit(4).forEach(Connection::copyFully);

        assertThat(alone.request.maxBytes()).isEqualTo(10 * MIB);
    }

    @Test
    void catchUpsWaitForRoomForTheirLargeBatches() {
        List<Connection> all = fetching(16, memory.catchUp());

        all.forEach(each -> each.answer(8 * MIB));
        all.forEach(Connection::goOn);

        assertThat(sent(all)).hasSize(4);
    }

    @Test
    void aBatchBeyondTheBudgetIsFetchedAlone() {
        Connection alone = fetching(1, memory.catchUp()).getFirst();

        alone.copy(40 * MIB);

        assertThat(alone.leader).isNotNull();
    }

    @Test
    void aLargeBatchOfThePastHoldsUpNoCatchUp() {
        Connection once = fetching(1, memory.catchUp()).getFirst();
        once.copy(20 * MIB);
        Stream.generate(() -> once).limit(30).forEach(each -> each.copy(MIB));
        once.answer(MIB);
        once.answer.free();
        List<Connection> frozen = fetching(1, memory.catchUp());

        once.fetch();
        List<Connection> later = fetching(1, memory.catchUp());

        assertThat(sent(frozen)).hasSize(1);
        assertThat(sent(later)).hasSize(1);
        assertThat(once.leader).isNotNull();
    }

    @Test
    void aLeaderWaitsForNoMoreThanItMaySend() {
        Connection last = fetching(200, memory.fresh()).getLast();

        assertThat(last.request.minBytes()).isLessThan(last.request.maxBytes());
    }

    /** A follower's connection, and the leader at its other end. */
    private static final class Connection {
        private final FetchShares.Account account;
        private FetchRequest request;

        /** Null unless the leader has a request. */
        private Consumer<Outcome<FetchResponse>> leader;

        private Outcome.Answered<FetchResponse> answer;
        private int responses;
        private int frees;

        Connection(FetchShares budget) {
            account = budget.newAccount();
        }

        void fetch() {
            request = new FetchRequest().maxBytes(10 * MIB).minBytes(MIB);
            account.fetch(request, then -> leader = then, outcome -> {
                if (outcome instanceof Outcome.Answered<FetchResponse> answered) {
                    answer = answered;
                    responses++;
                }
            });
        }

        void answer(int bytes) {
            var data = new FetchResponse.PartitionData().records(new BufferRecords(RECORDS.slice(0, bytes)));
            var topic = new FetchResponse.FetchableTopicResponse().partitions(List.of(data));
            end(new Outcome.Answered<>(new FetchResponse().responses(List.of(topic)), 0, () -> frees++));
        }

        void end(Outcome<FetchResponse> outcome) {
            var open = leader;
            leader = null;
            open.accept(outcome);
        }

        void goOn() {
            answer.free();
            fetch();
        }

        void copy(int bytes) {
            answer(bytes);
            goOn();
        }

        void copyFully() {
            copy(request.maxBytes());
        }
    }
}
