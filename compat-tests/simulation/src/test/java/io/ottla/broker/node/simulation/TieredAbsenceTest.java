package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.object.FolderStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica keeps its records, and goes on, whatever has happened to its topic's tiering while it was down. */
@Tag("full")
class TieredAbsenceTest {
    private final ScriptedPartition partition = new ScriptedPartition(
            1, node -> "rsm.config.storage.root=/bucket\nremote.log.manager.task.interval.ms=500\n");

    @AfterEach
    void end() {
        partition.close();
    }

    private void tier() {
        partition.configure("remote.storage.enable", "true");
        partition.configure("local.retention.bytes", "1");
    }

    private void awaitLocalStart(int node, long offset) {
        partition.await("the disk is freed", () -> partition.log(node).tier().localStartOffset() == offset);
    }

    @Test
    void deletedRecordsDoNotCountAsUploadedAfterAKill() {
        partition.create(List.of(3));
        partition.fill(7);
        partition.configure("retention.bytes", "1");
        partition.onLeader(log -> log.retention().apply(partition.nowMs()));
        partition.cluster.host(3).kill();
        partition.cluster.run(5_000);
        partition.configure("retention.bytes", "-1");
        tier();
        partition.start(3);
        assertThat(partition.log(3).logStartOffset()).isEqualTo(6);
    }

    @Test
    void aLostMetadataLogDoesNotTurnTieringOff() {
        partition.create(List.of(3));
        tier();
        partition.fill(7);
        awaitLocalStart(3, 6);
        partition.cluster.log().expectFindings();
        partition.restart(
                3,
                () -> partition
                        .files(3)
                        .delete(partition.cluster.plan().logDirs().getFirst().resolve("__cluster_metadata-0")));
        partition.cluster.run(2_000);
        assertThat(partition.log(3).logStartOffset()).isZero();
    }

    @Test
    void aFollowerMayMissThatTieringWasOff() {
        tier();
        partition.fill(7);
        awaitLocalStart(3, 6);
        partition.restart(3, () -> {
            partition.configure("remote.log.delete.on.disable", "true");
            partition.configure("remote.storage.enable", "false");
            partition.cluster.run(2_000);
            tier();
            partition.fill(6);
            awaitLocalStart(1, 12);
        });
        partition.awaitSound();
        assertThat(partition.log(3).tier().past())
                .isEqualTo(partition.log(1).tier().past());
    }

    /** The note comes from a leader that was replaced while it turned tiering off. With no batches missed, nothing is skipped. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aLateNoteOfDroppedSegmentsHoldsUpNoFollower(int missedBatches) {
        partition.fill(4);
        partition.restart(3, () -> {
            tier();
            partition.fill(missedBatches);
            awaitLocalStart(1, 3 + missedBatches);
            noteAllDropped();
        });
        partition.awaitSound();
        awaitLocalStart(3, 3 + missedBatches);
    }

    private void noteAllDropped() {
        var bucket = new Bucket(
                new FolderStore(partition.cluster.bucketDisk, Path.of("/bucket"), new Random(1)), new RemoteKeys(""));
        var name = new RemotePartition(partition.id().topic(), partition.id().topicId(), 0);
        try {
            bucket.noteDropped(
                    name, Uuid.ZERO, bucket.list(name, RemoteCatalog.EMPTY).catalog());
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }
}
