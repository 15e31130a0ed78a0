package io.ottla.broker.status.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link LagAges}, which finds the age of the first record that a group has not committed.
 */
class LagAgesTest {
    private static final LedPartition SOURCE = new LedPartition(new Uuid(1, 2), new TopicPartition("t", 0), 1);
    private static final long DELETED_OFFSET = 0;
    private static final long OFFSET = 5;
    private static final long END = 1_000;

    @Test
    void aGroupAtADeletedRecordLeavesLookupsForOthers() {
        LagAges ages = new LagAges(
                (source, offset) ->
                        offset == DELETED_OFFSET ? BatchHeader.UNKNOWN : new BatchHeader(1_000_000, offset + 1, false),
                1);
        OptionalLong found = OptionalLong.empty();
        for (int round = 0; round < 10 && found.isEmpty(); round++) {
            ages.begin(1_000_000 + round * 15_000L);
            assertThat(ages.lagMs("abandoned", SOURCE, DELETED_OFFSET, END)).isEmpty();
            found = ages.lagMs("busy", SOURCE, OFFSET, END);
        }
        assertThat(found).isPresent();
    }

    @Test
    void aSilentLeaderIsWaitedForOnceInARound() {
        List<Integer> asked = new ArrayList<>();
        LagAges ages = new LagAges(
                (source, offset) -> {
                    asked.add(source.leader());
                    throw new IOException("no answer");
                },
                10);
        LedPartition elsewhere = new LedPartition(SOURCE.topicId(), new TopicPartition("t", 1), 2);
        for (int round = 1; round <= 2; round++) {
            ages.begin(round * 15_000L);
            ages.lagMs("first", SOURCE, OFFSET, END);
            ages.lagMs("second", SOURCE, OFFSET, END);
            ages.lagMs("second", elsewhere, OFFSET, END);
        }
        assertThat(asked).containsExactly(1, 2, 1, 2);
    }

    @Test
    void aGroupThatKeepsCommittingLeavesLookupsForOthers() {
        LagAges ages = new LagAges((source, offset) -> new BatchHeader(0, offset + 1, false), 1);
        List<Long> found = new ArrayList<>();
        for (int round = 1; round <= 3; round++) {
            ages.begin(round * 15_000L);
            found.add(ages.lagMs("busy", SOURCE, OFFSET + round, END).orElse(-1));
            found.add(ages.lagMs("stuck", SOURCE, OFFSET, END).orElse(-1));
        }
        assertThat(found).containsExactly(15_000L, -1L, 15_000L, 30_000L, 45_000L, 45_000L);
    }

    @Test
    void markersHaveNoAgeButTheRecordAfterThemHas() {
        long recordOffset = OFFSET + 2;
        LagAges ages =
                new LagAges((source, offset) -> new BatchHeader(offset * 1_000, offset + 1, offset < recordOffset), 1);

        ages.begin(50_000);
        assertThat(ages.lagMs("g", SOURCE, OFFSET, recordOffset)).hasValue(0);

        ages.begin(60_000);
        assertThat(ages.lagMs("g", SOURCE, OFFSET, recordOffset + 1)).hasValue(53_000);
    }

    @Test
    void aLongRowOfMarkersIsNotReadToItsEnd() {
        LagAges ages = new LagAges((source, offset) -> new BatchHeader(1_000, offset + 1, true), 1);

        ages.begin(50_000);

        assertThat(ages.lagMs("g", SOURCE, OFFSET, END)).hasValue(49_000);
    }

    @Test
    void aBacklogBehindDeletedRecordsAndAMarkerHasAnAge() {
        long markerOffset = END - 2;
        LagAges ages = new LagAges(
                (source, offset) -> new BatchHeader(1_000, Math.max(offset, markerOffset) + 1, offset <= markerOffset),
                1);
        ages.begin(50_000);

        Position position = ages.backlog("workers", SOURCE, DELETED_OFFSET, 2, END);

        assertThat(position.lag()).hasValue(2);
        assertThat(position.lagMs()).hasValue(49_000);
    }
}
