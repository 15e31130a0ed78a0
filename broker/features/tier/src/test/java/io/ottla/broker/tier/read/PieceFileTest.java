package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.Records;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.segment.FileBudget;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pieces in real files: a folder on a local disk is read in place, and any other store is copied. */
class PieceFileTest {
    private final Disk disk = new FileDisk();

    @TempDir
    Path folder;

    @Test
    void aBatchThatIsTooLargeForTheHeapIsNamed() throws IOException {
        ByteBuffer batch = Records.builder(1, "a".repeat(1_000)).build();
        byte[] log = ByteBuffer.allocate(batch.remaining()).put(batch).array();
        var bucket = new Bucket(
                new FolderStore(new SimulatedDisk(1), folder, new Random(1)), new RemoteKeys(""), new ReadRoom(400));
        Uuid id = new Uuid(1, 2);
        var segment = new RemoteSegment(
                new RemotePartition("t", id, 0), id, 0, 1, log.length, 1, List.of(), Map.of(), 1, 1, -1);
        bucket.store().put(bucket.keys().log(segment), ObjectBody.of(log));

        assertThatThrownBy(() -> new Downloader(bucket, disk)
                        .piece(
                                segment,
                                Cut.startOf(segment),
                                new Cut(1, log.length, true),
                                log.length,
                                folder,
                                new FileBudget(8)))
                .hasMessageContainingAll(bucket.keys().log(segment), "OTTLA_HEAP");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSliceOutlivesItsPieceAndItsObject(boolean isRealFolder) throws IOException {
        Bucket bucket = new Bucket(
                new FolderStore(isRealFolder ? disk : new SimulatedDisk(1), folder.resolve("store"), new Random(1)),
                new RemoteKeys(""));
        ByteBuffer first = Records.builder(1, "a").build();
        int batchBytes = first.remaining();
        ByteBuffer log = ByteBuffer.allocate(2 * batchBytes)
                .put(first)
                .put(Records.builder(1, "b").build())
                .putLong(batchBytes, 1);
        Uuid id = new Uuid(1, 2);
        var segment = new RemoteSegment(
                new RemotePartition("t", id, 0), id, 0, 2, log.capacity(), 1, List.of(), Map.of(), 1, 1, -1);
        bucket.store().put(bucket.keys().log(segment), ObjectBody.of(log.array()));

        Piece piece = new Downloader(bucket, disk)
                .piece(
                        segment,
                        new Cut(1, batchBytes, false),
                        new Cut(2, log.capacity(), true),
                        batchBytes,
                        folder,
                        new FileBudget(8));
        LogSlice slice = piece.slice(piece.positionOf(1), batchBytes);
        piece.close();
        bucket.store().delete(bucket.keys().log(segment));

        assertThat(Records.values(slice)).containsExactly("1:b");
        if (isRealFolder && disk.isLocal(folder)) {
            assertThat(folder.resolve("remote-log-index-cache")).doesNotExist();
        } else {
            assertThat(folder.resolve("remote-log-index-cache")).isEmptyDirectory();
        }
    }
}
