package io.ottla.broker.observe.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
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

    @Test
    void aGroupAtADeletedRecordLeavesLookupsForOthers() {
        LagAges ages =
                new LagAges((source, offset) -> offset == DELETED_OFFSET ? RecordBatch.NO_TIMESTAMP : 1_000_000, 1);
        OptionalLong found = OptionalLong.empty();
        for (int round = 0; round < 10 && found.isEmpty(); round++) {
            ages.begin(1_000_000 + round * 15_000L);
            assertThat(ages.lagMs("abandoned", SOURCE, DELETED_OFFSET)).isEmpty();
            found = ages.lagMs("busy", SOURCE, OFFSET);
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
            ages.lagMs("first", SOURCE, OFFSET);
            ages.lagMs("second", SOURCE, OFFSET);
            ages.lagMs("second", elsewhere, OFFSET);
        }
        assertThat(asked).containsExactly(1, 2, 1, 2);
    }

    @Test
    void aGroupThatKeepsCommittingLeavesLookupsForOthers() {
        LagAges ages = new LagAges((source, offset) -> 0, 1);
        List<Long> found = new ArrayList<>();
        for (int round = 1; round <= 3; round++) {
            ages.begin(round * 15_000L);
            found.add(ages.lagMs("busy", SOURCE, OFFSET + round).orElse(-1));
            found.add(ages.lagMs("stuck", SOURCE, OFFSET).orElse(-1));
        }
        assertThat(found).containsExactly(15_000L, -1L, 15_000L, 30_000L, 45_000L, 45_000L);
    }
}
