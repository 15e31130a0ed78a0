package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;

/**
 * An open file of a {@link WindowsDisk}. If the rename of its folder has closed it, a call is repeated from its
 * beginning. That is safe, because each call names its position.
 */
final class ReopeningFile implements DiskFile {
    private static final int TRANSFER_BYTES_MAX = 64 * 1024;

    private final HandleTable table;
    private final HandleTable.Handle handle;

    ReopeningFile(HandleTable table, HandleTable.Handle handle) {
        this.table = table;
        this.handle = handle;
    }

    private interface Use<T> {
        T of(DiskFile file) throws IOException;
    }

    private <T> T use(Use<T> use) throws IOException {
        while (true) {
            DiskFile file = handle.file();
            try {
                return use.of(file);
            } catch (ClosedChannelException closed) {
                table.reopen(handle, file, closed);
            }
        }
    }

    @Override
    public void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
        int[] starts = new int[count];
        Arrays.setAll(starts, index -> buffers[first + index].position());
        use(file -> {
            for (int index = 0; index < count; index++) {
                buffers[first + index].position(starts[index]);
            }
            file.write(position, buffers, first, count);
            return null;
        });
    }

    @Override
    public void write(long position, ByteBuffer buffer) throws IOException {
        write(position, new ByteBuffer[] {buffer}, 0, 1);
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        int start = target.position();
        return use(file -> file.read(position, target.position(start)));
    }

    @Override
    public int sectorBytes() {
        return handle.file().sectorBytes();
    }

    @Override
    public long size() throws IOException {
        return use(DiskFile::size);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        use(file -> {
            file.truncate(sizeBytes);
            return null;
        });
    }

    @Override
    public void force() throws IOException {
        use(file -> {
            file.force();
            return null;
        });
    }

    /** Copies through memory, as Java does on Windows anyway. Only the reading half may be repeated. */
    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        ByteBuffer part = ByteBuffer.allocate((int) Math.min(count, TRANSFER_BYTES_MAX));
        read(position, part);
        return target.write(part.flip());
    }

    @Override
    public void close() throws IOException {
        table.close(handle);
    }
}
