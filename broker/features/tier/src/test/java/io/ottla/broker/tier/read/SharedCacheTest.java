package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.controller.configdef.BrokerConfigs;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cache is divided among the shards that read, however many cores the machine has. */
class SharedCacheTest {
    private static final int PIECE_BYTES = 4 * TieredTopic.BATCH_BYTES;

    private final TieredTopic topic = new TieredTopic(16);

    private long cacheBytes() {
        return topic.remote.reads.counts().cacheBytes();
    }

    @Test
    void theDefaultCacheHasFullPiecesOnALargeMachine() {
        assertThat(ReadSettings.of(BrokerConfigs.of(Map.of()), 128).pieceBytes())
                .isEqualTo(8 << 20);
    }

    @Test
    void aSecondShardWaitsForItsPartOfAFullCache() {
        topic.addSegment(52);
        topic.move();
        topic.requests.appendAll(TieredTopic.NAME, 1, "b".repeat(2 * PIECE_BYTES));
        topic.remote.moveAll(TieredTopic.NAME, 1);
        topic.readFrom(0);

        var fetch = topic.requests.sendFetch(
                Requests.fetchRequest(TieredTopic.NAME, Requests.at(1, 0)).maxWaitMs(5_000));
        topic.remote.work();

        assertThat(cacheBytes()).isLessThanOrEqualTo(Long.parseLong(RemoteSide.SETTINGS.get(RemoteSide.CACHE_BYTES)));
        assertThat(Requests.only(topic.await(fetch)).records().sizeInBytes()).isGreaterThan(PIECE_BYTES);
    }

    @Test
    void aLoneReaderHasTheWholeCacheUntilAnotherShardReads() {
        topic.addSegment(52);
        topic.move();
        topic.requests.appendAll(TieredTopic.NAME, 1, "other");
        topic.remote.moveAll(TieredTopic.NAME, 1);

        topic.fetch(TieredTopic.from(0));
        assertThat(cacheBytes()).isEqualTo(PIECE_BYTES);
        topic.readFrom(0);
        assertThat(cacheBytes()).isEqualTo(13L * PIECE_BYTES);

        topic.fetch(Requests.fetchRequest(TieredTopic.NAME, Requests.at(1, 0)));
        topic.remote.pass(2);
        assertThat(cacheBytes()).isBetween(6L * PIECE_BYTES, 8L * PIECE_BYTES);

        topic.remote.pass(21);
        topic.readFrom(0);
        assertThat(cacheBytes()).isEqualTo(13L * PIECE_BYTES);
    }
}
