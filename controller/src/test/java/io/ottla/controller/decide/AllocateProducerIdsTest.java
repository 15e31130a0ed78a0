package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.partition.SkipLostDecisions;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ProducerIdsRecord;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the allocation of producer id blocks to brokers. */
final class AllocateProducerIdsTest {
    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1);
    private final long epoch = cluster.image().nodes().broker(1).epoch();

    private AllocateProducerIds.Block allocate() {
        return cluster.accept(new AllocateProducerIds(1, epoch));
    }

    @Test
    void blocksNeverOverlap() {
        for (int i = 0; i < 100; i++) {
            long free = cluster.image().nextProducerId();

            AllocateProducerIds.Block block = allocate();

            assertThat(block.first()).isGreaterThanOrEqualTo(free);
            assertThat(block.count()).isEqualTo(1000);
            assertThat(cluster.image().nextProducerId()).isEqualTo(block.first() + block.count());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5_000, 1L << 50})
    void clustersWithTheSamePastGiveOutDifferentIds(long free) {
        TreeSet<Long> firstIds = new TreeSet<>(Set.of(free));
        for (int i = 0; i < 20; i++) {
            cluster.apply(new ProducerIdsRecord().nextProducerId(free));

            long first = allocate().first();

            assertThat(firstIds.subSet(first - 1000, first + 1000)).isEmpty();
            firstIds.add(first);
        }
    }

    @Test
    void gapsEndLongBeforeIdsOutgrowADouble() {
        long free = (1L << 52) - 1000;
        cluster.apply(new ProducerIdsRecord().nextProducerId(free));

        assertThat(List.of(allocate().first(), allocate().first(), allocate().first()))
                .containsExactly(free, free + 1000, free + 2000);
    }

    @Test
    void aRebuiltQuorumSkipsTheBlocksThatItHasForgotten() {
        for (int i = 0; i < 1000; i++) {
            allocate();
        }
        long forgotten = cluster.image().nextProducerId();
        cluster.apply(new ProducerIdsRecord().nextProducerId(0));

        cluster.accept(new SkipLostDecisions());

        assertThat(allocate().first()).isGreaterThanOrEqualTo(forgotten);
    }

    @Test
    void unregisteredBrokersAndWrongEpochsAreRefused() {
        assertThat(cluster.refuse(new AllocateProducerIds(2, epoch)))
                .isEqualTo(new ApiError(ErrorCode.STALE_BROKER_EPOCH, "No broker registration found for broker id 2"));
        assertThat(cluster.refuse(new AllocateProducerIds(1, epoch + 1)))
                .isEqualTo(new ApiError(
                        ErrorCode.STALE_BROKER_EPOCH,
                        "Expected broker epoch " + epoch + ", but got broker epoch " + (epoch + 1)));
    }

    @Test
    void requestsAreRefusedWhenTheIdsAreExhausted() {
        cluster.apply(new ProducerIdsRecord().nextProducerId(Long.MAX_VALUE - 999));

        assertThat(cluster.refusalCode(new AllocateProducerIds(1, epoch))).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
    }
}
