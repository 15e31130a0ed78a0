package io.ottla.storage.disk.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WritebackTest {
    private static final Path FILE = Path.of("/file").toAbsolutePath();

    private SimulatedDisk disk = new SimulatedDisk(1);
    private DiskFile writer;

    @BeforeEach
    void dropTheSecondByte() throws IOException {
        writer = open();
        disk.forceDirectory(FILE.getParent());
        writer.write(0, bytes(1));
        writer.force();
        writer.write(1, bytes(2));
        disk.writeback().failInBackground(FILE);
    }

    @Test
    void eachOpenDescriptorIsToldOnceAndALaterOneOnlyIfNoOtherWas() throws IOException {
        assertThatThrownBy(open()::force).isInstanceOf(IOException.class);
        open().force();
        assertThatThrownBy(writer::force).isInstanceOf(IOException.class);
        writer.force();
    }

    @Test
    void droppedBytesOutlastAKillButNoFsyncWritesThem() throws IOException {
        disk.writeback().takeErrors(FILE);
        disk = disk.afterKill();
        open().force();

        assertThat(disk.content(FILE)).isEqualTo(bytes(1, 2));
        assertThat(disk.afterPowerLoss().content(FILE)).isEqualTo(bytes(1, 0));
    }

    @Test
    void aNewWriteBringsThemToTheDisk() throws IOException {
        assertThatThrownBy(writer::force).isInstanceOf(IOException.class);
        writer.write(1, bytes(2));
        writer.force();

        assertThat(disk.afterPowerLoss().content(FILE)).isEqualTo(bytes(1, 2));
    }

    private DiskFile open() throws IOException {
        return disk.open(FILE, Disk.Mode.CREATE);
    }

    private static ByteBuffer bytes(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length);
        Arrays.stream(values).forEach(value -> bytes.put((byte) value));
        return bytes.flip();
    }
}
