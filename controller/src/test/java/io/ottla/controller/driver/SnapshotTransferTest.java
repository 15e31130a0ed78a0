package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.record.Checkpoint;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshots that are damaged on their way to a follower, and requests for positions outside of a snapshot. */
final class SnapshotTransferTest {
    private static final OffsetAndEpoch ID = new OffsetAndEpoch(100, 5);
    private static final OptionalInt LEADER = OptionalInt.of(1);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final MetadataFolder folder = new MetadataFolder(Path.of("/data"));
    private SnapshotTransfer transfer;

    @BeforeEach
    void open() throws IOException {
        disk.createFolders(folder.log());
        transfer = new SnapshotTransfer(disk, folder, SnapshotStore.open(disk, folder), "a-cluster");
    }

    private static ByteBuffer snapshot() {
        ByteBuffer bytes = ByteBuffer.allocate(1_000);
        new Checkpoint(ID.epoch(), 0, new Checkpoint.Header(0, Optional.empty()), bytes::put).finish();
        return bytes.flip();
    }

    private static RaftMessage.SnapshotPiece piece(long position, ByteBuffer bytes) {
        return new RaftMessage.SnapshotPiece(7, LEADER, ID, bytes.remaining(), position, bytes);
    }

    @Test
    void aCompleteSnapshotIsFoundAtTheNextStart() throws IOException {
        assertThat(transfer.writePiece(piece(0, snapshot()))).isTrue();

        assertThat(transfer.read(ID).orElseThrow().snapshot().applied()).isEqualTo(new OffsetAndEpoch(99, 5));
        transfer.install(ID, 0);
        assertThat(SnapshotStore.open(disk, folder).latest()).contains(ID);
    }

    /** If the damaged snapshot had the name of a complete snapshot, every later start would fail. */
    @Test
    void aDamagedSnapshotIsNotFoundAtTheNextStart() throws IOException {
        assertThat(transfer.writePiece(piece(0, damagedAt(65)))).isTrue();

        assertThat(transfer.read(ID)).isEmpty();

        assertThat(SnapshotStore.open(disk, folder).latest()).isEmpty();
    }

    @Test
    void onlyTheSameDamageTwiceIsAnError() throws IOException {
        for (int position : List.of(65, 66)) {
            transfer.writePiece(piece(0, damagedAt(position)));
            assertThat(transfer.read(ID)).isEmpty();
        }

        transfer.writePiece(piece(0, damagedAt(66)));

        assertThatThrownBy(() -> transfer.read(ID))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("damaged");
    }

    private static ByteBuffer damagedAt(int position) {
        ByteBuffer bytes = snapshot();
        return bytes.put(position, (byte) ~bytes.get(position));
    }

    @Test
    void anUnfinishedSnapshotMakesRoomForTheNext() throws IOException {
        OffsetAndEpoch next = new OffsetAndEpoch(200, 6);
        ByteBuffer begin = ByteBuffer.allocate(10);

        transfer.writePiece(new RaftMessage.SnapshotPiece(7, LEADER, ID, 1_000, 0, begin));
        transfer.writePiece(new RaftMessage.SnapshotPiece(8, LEADER, next, 1_000, 0, begin));

        assertThat(disk.list(folder.log()))
                .containsExactly(folder.unfinishedSnapshot(next).getFileName().toString());
    }

    /** Any node can ask for a position outside the file. The leader must not fail. */
    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 1_000, Long.MAX_VALUE})
    void aPositionOutsideTheFileIsAnsweredWithoutBytes(long position) throws IOException {
        transfer.writePiece(piece(0, snapshot()));
        transfer.install(ID, 0);

        RaftMessage.Answer answer = transfer.filled(piece(position, ByteBuffer.allocate(0)));

        assertThat(answer).isInstanceOfSatisfying(RaftMessage.SnapshotPiece.class, nothing -> {
            assertThat(nothing.size()).isEqualTo(snapshot().remaining());
            assertThat(nothing.bytes().hasRemaining()).isFalse();
        });
    }
}
