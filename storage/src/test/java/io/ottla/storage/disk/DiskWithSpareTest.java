package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DiskWithSpareTest {
    private static final Path FOLDER = Path.of("/data");
    private static final Path FILE = FOLDER.resolve("state");
    private static final int VOLUME_BYTES = 16 << 20;
    private static final int SPARE_BYTES = 128 << 10;

    private final SimulatedDisk volume = new SimulatedDisk(1);
    private final DiskWithSpare disk = new DiskWithSpare(volume, FOLDER);

    @BeforeEach
    void fillTheSpareAndThenTheVolume() throws IOException {
        volume.createFolders(FOLDER);
        volume.limitSpace(VOLUME_BYTES);
        disk.beginFilling();
        AtomicFile.replace(disk, FILE, content(1));
        volume.fillUp();
    }

    private static ByteBuffer content(int bytes) {
        ByteBuffer content = ByteBuffer.allocate(bytes);
        while (content.hasRemaining()) {
            content.put((byte) (content.position() % 251));
        }
        return content.flip();
    }

    private long spareBytes() throws IOException {
        return volume.stat(FOLDER.resolve(DiskWithSpare.FILE_NAME)).sizeBytes();
    }

    @Test
    void aWriteToAFullVolumeTakesOnlyTheRoomThatItNeeds() throws IOException {
        AtomicFile.replace(disk, FILE, content(40_000));
        assertThat(AtomicFile.read(volume, FILE)).contains(content(40_000));
        assertThat(spareBytes()).isGreaterThan(SPARE_BYTES / 2);
    }

    @Test
    void aSpareThatIsUsedUpGrowsAgainWhenThereIsRoom() throws IOException {
        assertThatThrownBy(() -> AtomicFile.replace(disk, FILE, content(2 * SPARE_BYTES)))
                .isInstanceOf(DiskFullException.class);
        assertThat(spareBytes()).isZero();
        volume.limitSpace(VOLUME_BYTES);
        AtomicFile.replace(disk, FILE, content(1));
        assertThat(spareBytes()).isEqualTo(SPARE_BYTES);
    }

    @Test
    void aSnapshotGetsNothingOfTheSpare() throws IOException {
        assertThatThrownBy(() -> disk.open(FOLDER.resolve("1.checkpoint.part"), Disk.Mode.CREATE))
                .isInstanceOf(DiskFullException.class);
        assertThat(spareBytes()).isEqualTo(SPARE_BYTES);
    }
}
