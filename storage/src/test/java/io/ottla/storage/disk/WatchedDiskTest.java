package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which calls a watched disk reports. */
class WatchedDiskTest {
    private final WatchedDisk disk = new WatchedDisk(new FileDisk());

    @TempDir
    private Path folder;

    @Test
    void eachCallIsPendingUntilItReturns() throws IOException {
        Path path = folder.resolve("file");
        List<DiskCall> seen = new ArrayList<>();
        OutputStream watcher = new OutputStream() {
            @Override
            public void write(int value) {
                seen.addAll(disk.pendingCalls());
            }
        };
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.write(0, ByteBuffer.allocate(2));
            file.transferTo(0, 2, Channels.newChannel(watcher));
            file.transferTo(0, 1, Channels.newChannel(watcher));
        }

        assertThat(seen).extracting(DiskCall::path).containsExactly(path, path, path);
        assertThat(seen.get(1)).isEqualTo(seen.get(0)).isNotEqualTo(seen.get(2));
        assertThat(disk.pendingCalls()).isEmpty();
    }

    @Test
    void aCallThatFailsHasReturned() {
        assertThatIOException().isThrownBy(() -> disk.list(folder.resolve("missing")));

        assertThat(disk.pendingCalls()).isEmpty();
    }
}
