package io.ottla.broker.data.fetchsession;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.fetchsession.SessionRequests.Fetched;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which partitions the broker reads for a follower's fetch, and which of them are in the answer. An answer has
 * only partitions with news: records, or a high watermark that the follower may not know.
 */
class FollowerSessionTest {
    private static final Uuid ID = new Uuid(7, 9);
    private static final int PARTITIONS = 5;

    private final FetchSessionCache cache = new FetchSessionCache(
            10, FetchSessionCache.IdRange.share(0, 1), new Random(1), SessionRoom.in(StateBudget.unlimited()));
    private long nowMs = 1_000;
    private int session;
    private int epoch;

    @BeforeEach
    void openAndReadAll() {
        List<FetchPartition> all =
                IntStream.range(0, PARTITIONS).mapToObj(number -> at(number, 0)).toList();
        FetchContext opening =
                cache.place(new FetchSessionRequest(0, 0, true, true, all, List.of()), id -> "topic", nowMs);
        session = opening.answer(all.stream().map(asked -> empty(asked, 10)).toList(), nowMs)
                .sessionId();
        assertThat(read(next())).containsExactly(0, 1, 2, 3, 4);
    }

    private static FetchPartition at(int partition, long offset) {
        return new FetchPartition(
                FetchTarget.byId(ID, partition), "topic", 1, offset, 1, 0, 1 << 20, FetchPartition.NOT_TOLD);
    }

    private static Fetched empty(FetchPartition asked, long highWatermark) {
        return new Fetched(asked.target(), 0, highWatermark, 0, false, false);
    }

    private FetchContext next(FetchPartition... named) {
        epoch++;
        return cache.place(
                new FetchSessionRequest(session, epoch, true, true, List.of(named), List.of()), id -> "topic", nowMs);
    }

    /** Reads the partitions that {@code context} names, finds nothing new, and answers. Returns the partitions. */
    private List<Integer> read(FetchContext context) {
        var unused = context.answer(
                context.partitions().stream().map(asked -> empty(asked, 10)).toList(), nowMs);
        return numbers(context);
    }

    private static List<Integer> numbers(FetchContext context) {
        return context.partitions().stream()
                .map(asked -> asked.target().partition())
                .toList();
    }

    @Test
    void aPartitionAtItsEndIsReadAgainWhenItIsNamed() {
        assertThat(read(next())).isEmpty();
        assertThat(read(next(at(1, 7)))).containsExactly(1);
        assertThat(read(next())).isEmpty();
    }

    @Test
    void aPartitionThatWasReadAfterAWaitIsReadByTheNextFetchToo() {
        assertThat(read(next(at(2, 7)).afterWait(id -> "topic"))).containsExactly(2);
        assertThat(read(next()))
                .as("the next fetch notes the follower's progress")
                .containsExactly(2);
        assertThat(read(next())).isEmpty();
    }

    @Test
    void newsThatDoNotEndTheWaitAreSentWithTheNextAnswer() {
        FetchContext waiting = next(at(2, 0));
        waiting.await(List.of(empty(at(2, 0), 11)), null, () -> {});
        FetchContext timeIsUp = waiting.afterWait(id -> "topic");
        assertThat(numbers(timeIsUp)).containsExactly(2);
        assertThat(timeIsUp.answer(List.of(empty(at(2, 0), 11)), nowMs).partitions())
                .hasSize(1);
    }

    /**
     * A follower drops an answer from an earlier leader epoch, and with it the high watermark. So the next answer
     * repeats the high watermark.
     */
    @Test
    void theHighWatermarkIsRepeatedInANewLeaderEpoch() {
        assertThat(tellsOf(at(1, 7))).isFalse();
        FetchPartition inNewEpoch =
                new FetchPartition(FetchTarget.byId(ID, 1), "topic", 2, 7, 1, 0, 1 << 20, FetchPartition.NOT_TOLD);
        assertThat(tellsOf(inNewEpoch)).isTrue();
        assertThat(tellsOf(inNewEpoch)).isFalse();
    }

    @Test
    void theHighWatermarkIsRepeatedWhenTheFollowersLogIsShorter() {
        assertThat(tellsOf(at(1, 7))).isFalse();
        assertThat(tellsOf(at(1, 6))).isTrue();
        assertThat(tellsOf(at(1, 6))).isFalse();
    }

    /** The follower has cut off an epoch without records. Its log ends at the same offset as before. */
    @Test
    void theHighWatermarkIsRepeatedWhenTheFollowersLastEpochIsEarlier() {
        assertThat(tellsOf(at(1, 7))).isFalse();
        FetchPartition cutOff =
                new FetchPartition(FetchTarget.byId(ID, 1), "topic", 1, 7, 0, 0, 1 << 20, FetchPartition.NOT_TOLD);
        assertThat(tellsOf(cutOff)).isTrue();
        assertThat(tellsOf(cutOff)).isFalse();
    }

    /** Names a partition in a fetch. Returns true if the answer contains the partition, whose high watermark is 10. */
    private boolean tellsOf(FetchPartition named) {
        return !next(named)
                .answer(List.of(empty(named, 10)), nowMs)
                .partitions()
                .isEmpty();
    }

    @Test
    void allPartitionsAreReadPeriodically() {
        nowMs += FetchSession.FOLLOWER_READS_ALL_MS;
        assertThat(read(next())).hasSize(PARTITIONS);
        assertThat(read(next())).isEmpty();
    }

    @Test
    void noSessionIsOpenedBeforeATopicIsKnown() {
        FetchPartition unknown =
                new FetchPartition(FetchTarget.byId(ID, 0), null, 1, 0, 1, 0, 1 << 20, FetchPartition.NOT_TOLD);
        FetchContext opening =
                cache.place(new FetchSessionRequest(0, 0, true, true, List.of(unknown), List.of()), id -> null, nowMs);
        assertThat(opening.answer(List.of(empty(unknown, -1)), nowMs).sessionId())
                .isZero();
    }
}
