package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.log.state.LogPreloads;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another thread reads the pages of a roll or a deletion first. A segment takes ten batches. */
class PreloadTest {
    private static final String FIRST = "00000000000000000000";

    private SimulatedBroker broker = SimulatedBroker.start(1);

    @BeforeEach
    void createTopic() {
        broker.createTopic("topic", 1, "segment.bytes", "1048576", "retention.ms", "1000");
    }

    private Partition partition() {
        return broker.partition("topic", 0);
    }

    private void append(int batches) {
        for (int i = 0; i < batches; i++) {
            ByteBuffer batch = new BatchBuilder()
                    .append(broker.nowMs(), null, new byte[103_000])
                    .build();
            partition().log().stage(batch, AppendOrigin.CLIENT, 0, broker.nowMs());
            partition().log().write();
        }
    }

    private List<String> takeLoaded() {
        return broker.disk.pages().takeLoaded().stream()
                .map(Path::getFileName)
                .map(Path::toString)
                .toList();
    }

    /** Lets only the shard work on the retention. */
    private void beginRetention() {
        Shard shard = broker.shards.all().getFirst();
        shard.sendEvenIfFull(
                turn -> broker.service.partitions().wiringOf(shard).retention().applySoon(partition(), turn));
        broker.turnShards();
    }

    @Test
    void theFilesOfARollAreLoadedWhenTheSegmentIsNearlyFull() {
        append(8);
        broker.settle();
        assertThat(takeLoaded()).isEmpty();

        append(1);
        assertThat(takeLoaded()).as("on the shard").isEmpty();
        broker.settle();

        assertThat(takeLoaded())
                .containsExactlyInAnyOrder("topic-0", "segment-list", FIRST + ".index", FIRST + ".timeindex");
        assertThat(partition().log().segmentCount()).isOne();
    }

    @Test
    void aSegmentOfAGibibyteHasTwelvePreloads() {
        int step = 4096;
        assertThat(IntStream.range(0, (1 << 30) / step)
                        .filter(i -> LogPreloads.nearsRoll(1 << 30, i * step, (i + 1) * step)))
                .hasSize(12);
    }

    private void expireTwoSegmentsAfterARestart() {
        append(11);
        broker.stop();
        broker = broker.startAgain(broker.disk);
        broker.advance(2_000);
        takeLoaded();
    }

    /** As in a cluster, where retention confirms the age of a segment. */
    private void makeRepairable() {
        partition().log().health().watch(() -> {});
    }

    private void assertDeletionWithoutReadsOfSegments() {
        beginRetention();
        broker.settle();

        assertThat(takeLoaded()).containsExactlyInAnyOrder("topic-0", "segment-list");
        assertThat(partition().log().segmentCount()).isOne();
    }

    @Test
    void aSingleNodeDeletesSegmentsUnread() {
        expireTwoSegmentsAfterARestart();
        assertDeletionWithoutReadsOfSegments();
    }

    @Test
    void segmentsThatGoForTheirSizeAreDeletedUnread() {
        expireTwoSegmentsAfterARestart();
        makeRepairable();
        broker.setConfig("topic", "retention.bytes", "0");
        assertDeletionWithoutReadsOfSegments();
    }

    @Test
    void aFollowerDeletesSegmentsUnread() {
        expireTwoSegmentsAfterARestart();
        makeRepairable();
        assertThat(partition().log().advanceLogStartOffset(10)).isTrue();

        assertThat(partition()
                        .log()
                        .retention()
                        .preloadAsFollower(broker.nowMs())
                        .orElseThrow()
                        .files())
                .extracting(end -> end.file().getFileName().toString())
                .containsExactly("segment-list");
    }

    @Test
    void aDiskThatFillsUpDoesNotWaitForAnEarlierPreload() {
        expireTwoSegmentsAfterARestart();
        beginRetention();
        broker.leaveRoomFor(10_000);
        broker.advanceShardsOnly(2_000);

        beginRetention();

        assertThat(partition().log().logStartOffset()).isPositive();
    }

    @Test
    void retentionDeletesOnlyAfterThePreload() {
        expireTwoSegmentsAfterARestart();
        makeRepairable();

        beginRetention();
        assertThat(partition().log().logStartOffset()).isZero();
        broker.settle();

        assertThat(takeLoaded()).contains("topic-0", "segment-list", FIRST + ".index", FIRST + ".log");
        assertThat(partition().log().logStartOffset()).isEqualTo(11);
    }

    @Test
    void aRoundThatDeletesNothingLoadsNothing() {
        append(11);
        broker.settle();
        takeLoaded();

        beginRetention();
        broker.settle();

        assertThat(takeLoaded()).isEmpty();
    }
}
