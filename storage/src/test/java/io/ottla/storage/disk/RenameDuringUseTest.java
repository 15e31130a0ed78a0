package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link WindowsDisk} on real files and threads, where a rename closes a file in the middle of a call. */
class RenameDuringUseTest {
    @Test
    void noWriteOrReadNoticesTheRenames(@TempDir Path top) throws Exception {
        Disk disk = WindowsDisk.inRealTime(new FileDisk());
        disk.createFolders(top.resolve("aux.t-0"));
        FutureTask<Void> renames = new FutureTask<>(() -> {
            for (int i = 0; i < 200; i++) {
                disk.rename(top.resolve("aux.t-" + i), top.resolve("aux.t-" + (i + 1)));
            }
            return null;
        });
        try (DiskFile file = disk.open(top.resolve("aux.t-0/file"), Disk.Mode.CREATE)) {
            new Thread(renames).start();
            long round = 0;
            do {
                round++;
                file.write(0, new ByteBuffer[] {bytesOf(round), bytesOf(-round)}, 0, 2);
                ByteBuffer read = ByteBuffer.allocate(32);
                assertThat(file.read(0, read)).isEqualTo(16);
                assertThat(new long[] {read.getLong(0), read.getLong(8)}).containsExactly(round, -round);
            } while (!renames.isDone());
        }
        renames.get();
        assertThat(disk.list(top)).containsExactly("aux.t-200");
    }

    private static ByteBuffer bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, number);
    }
}
