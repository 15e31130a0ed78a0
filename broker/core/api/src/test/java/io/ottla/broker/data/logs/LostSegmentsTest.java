package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.dirs.StoppedFolder;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A segment that a replica has lost is damage, and no deletion. */
class LostSegmentsTest {
    private final RestartedReplica replica = new RestartedReplica();

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, true", "1, false"})
    void aMissingSegmentStaysDamageOverRestarts(long offset, boolean stopsCleanly) throws IOException {
        (stopsCleanly ? replica.stop() : replica.kill()).deleteSegment(offset).start();
        assertDamageAt(offset);

        replica.losePower().start();
        assertDamageAt(offset);
    }

    @Test
    void aSegmentThatWasPutBackIsDamageUntilTheOperatorSaysSo() throws IOException {
        Path segment = replica.log().folder().resolve(SegmentFileName.of(1, SegmentFileName.Kind.LOG));
        ByteBuffer backup = AtomicFile.read(replica.stop().disk, segment).orElseThrow();
        replica.deleteSegment(1).start().stop();
        AtomicFile.replace(replica.disk, segment, backup);
        replica.start();
        assertDamageAt(1);

        try (StoppedFolder folder = StoppedFolder.lock(
                        replica.stop().disk, replica.ledger().getParent())
                .orElseThrow()) {
            assertThat(folder.forgetDamage(List.of(new TopicPartition(RestartedReplica.TOPIC, 0))))
                    .isNotEmpty();
        }
        assertThat(replica.start().log().health().condition()).isEqualTo(new LogCondition(LogTrust.UNSURE, List.of()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void aFlushedSegmentThatWasCutIsDamage(int sizeBytes) throws IOException {
        replica.stop().cutSegment(1, sizeBytes).start();

        assertDamageAt(1);
    }

    @Test
    void anUnflushedSegmentThatWasCutEndsTheLog() throws IOException {
        assertThat(replica.kill().cutSegment(1, 0).start().trust()).isEqualTo(LogTrust.SHORT);
        assertThat(replica.log().logEndOffset()).isEqualTo(1);
    }

    @Test
    void aLogWithoutItsLastSegmentIsShort() throws IOException {
        assertThat(replica.kill().deleteSegment(2).start().trust()).isEqualTo(LogTrust.SHORT);
    }

    @Test
    void theStoredStartShowsALossAfterAnEarlierRelease() throws IOException {
        replica.registerOtherRun("group.version");
        replica.stop().deleteSegment(0).start();

        assertDamageAt(0);
    }

    @Test
    void aLostFirstSegmentShowsInAFolderThatHasMissedARun() throws IOException {
        replica.registerOtherRun(BrokerRegistration.HEALING_FEATURE);
        replica.losePower().deleteSegment(0).start();

        assertDamageAt(0);
    }

    @Test
    void aLostFirstSegmentShowsWithoutTheLedger() throws IOException {
        replica.losePower().disk.delete(replica.ledger());
        replica.deleteSegment(0).start();

        assertDamageAt(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aLossOutlivesTheLedger(long offset) throws IOException {
        replica.stop().deleteSegment(offset).start().register();
        replica.stop().disk.delete(replica.ledger());
        replica.start();

        assertDamageAt(offset);
    }

    @Test
    void anIdleLogIsListedAfterKafka() throws IOException {
        replica.registerOtherRun("group.version");
        replica.stop().start().register();
        replica.kill().deleteSegment(0).start();

        assertDamageAt(0);
    }

    @Test
    void segmentsThatKafkaHasRemovedAreNoDamage() throws IOException {
        replica.registerOtherRun("group.version");
        replica.stop().deleteSegment(0);
        replica.disk.delete(replica.ledger().resolveSibling(OffsetCheckpoint.LOG_START_OFFSET.fileName()));

        assertThat(replica.start().log().health().damage()).isEmpty();
        assertThat(replica.kill().start().log().health().damage()).isEmpty();
    }

    @Test
    void damageIsForgottenWhenTheLogIsCutBeforeIt() throws IOException {
        replica.stop().deleteSegment(1).start().register();
        replica.log().truncateTo(1, replica.broker.nowMs());
        replica.setInSync(1);
        replica.append("b", "c");
        replica.broker.advance(2);

        assertThat(replica.kill().start().log().health().condition()).isEqualTo(LogCondition.SOUND);
    }

    @Test
    void aMoveKeepsTheMark() throws IOException {
        replica.losePower().start().register();
        Path target = SimulatedBroker.DIRS.getLast();
        ReplicaMoves.Order order = new ReplicaMoves.Order(replica.log().partition(), target.toString());
        replica.broker.service.moves().order(List.of(order), taken -> {});
        replica.broker.advance(1_000);

        assertThat(replica.log().folder().getParent()).isEqualTo(target);
        assertThat(replica.disk.list(replica.log().folder())).contains("segment-list");
        assertThat(replica.trust()).isEqualTo(LogTrust.UNSURE);
        assertThat(replica.kill().start().log().health().condition())
                .isEqualTo(new LogCondition(LogTrust.UNSURE, List.of()));
    }

    private void assertDamageAt(long offset) {
        assertThat(replica.log().health().damage()).containsExactly(new OffsetRange(offset, offset + 1));
        assertThat(replica.log().logStartOffset()).isZero();
        assertThat(replica.log().logEndOffset()).isEqualTo(3);
    }
}
