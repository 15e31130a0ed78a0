package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** An open file on a real disk. Several threads may read at a time, but only one may write or truncate. */
final class ChannelFile implements DiskFile {
    private static final int COPIED_BYTES_MAX = 128 << 10;

    /** For the whole process, since each reader of old records opens the file for itself. */
    private static final CarefulReads CAREFUL = new CarefulReads(System::nanoTime);

    private final Path path;
    private final FileChannel channel;
    private final CarefulReads.OpenFile open;

    /** The end of the latest fsync, with its failure or null. Null before the first one. */
    private final AtomicReference<CompletableFuture<IOException>> lastSync = new AtomicReference<>();

    ChannelFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
        this.open = CarefulReads.OpenFile.of(path, channel);
    }

    @Override
    public void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
        if (count == 1) {
            write(position, buffers[first]);
            return;
        }
        try {
            gather(position, buffers, first, count);
        } catch (IOException refused) {
            throw FileDisk.translated("write", path, refused);
        }
    }

    private void gather(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
        CAREFUL.noteWritten(open);
        // Java's gathering write takes no position, but writes where the channel stands.
        channel.position(position);
        int next = first;
        int end = first + count;
        while (next < end) {
            if (buffers[next].hasRemaining()) {
                channel.write(buffers, next, end - next);
            } else {
                next++;
            }
        }
    }

    @Override
    public void write(long position, ByteBuffer buffer) throws IOException {
        CAREFUL.noteWritten(open);
        long at = position;
        try {
            while (buffer.hasRemaining()) {
                at += channel.write(buffer, at);
            }
        } catch (IOException refused) {
            throw FileDisk.translated("write", path, refused);
        }
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        int start = target.position();
        if (CAREFUL.isSuspect(open) || !tryToRead(position, target)) {
            CAREFUL.read(open, position + target.position() - start, target);
        }
        return target.position() - start;
    }

    /** Reads through the page cache. Returns false after a read error. */
    private boolean tryToRead(long position, ByteBuffer target) throws IOException {
        long at = position;
        try {
            while (target.hasRemaining()) {
                int count = channel.read(target, at);
                if (count < 0) {
                    break;
                }
                at += count;
            }
            return true;
        } catch (IOException refused) {
            if (!Sectors.isReadError(refused)) {
                throw refused;
            }
            return false;
        }
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        try {
            // The channel would make two more system calls, even if there is nothing to cut.
            if (channel.size() > sizeBytes) {
                channel.truncate(sizeBytes);
            }
        } catch (IOException refused) {
            throw FileDisk.translated("write", path, refused);
        }
    }

    @Override
    public void forceData() throws IOException {
        force(false);
    }

    @Override
    public void force() throws IOException {
        force(true);
    }

    /** Linux tells only one fsync of a descriptor of an error. So they take turns, and each passes a failure on. */
    private void force(boolean withTimes) throws IOException {
        CompletableFuture<IOException> own = new CompletableFuture<>();
        CompletableFuture<IOException> earlier = lastSync.getAndSet(own);
        IOException failure = earlier == null ? null : earlier.join();
        try {
            if (failure == null) {
                channel.force(withTimes);
            }
        } catch (IOException refused) {
            failure = refused;
        } finally {
            own.complete(failure);
        }
        if (failure != null) {
            throw FileDisk.translated("write", path, failure);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        try {
            return CAREFUL.isSuspect(open)
                    ? copyTo(position, count, target)
                    : channel.transferTo(position, count, target);
        } catch (IOException ofDiskOrTarget) {
            // The kernel also fails the bytes near a bad sector. A lasting error of either side shows again.
            return copyTo(position, count, target);
        }
    }

    private long copyTo(long position, long count, WritableByteChannel target) throws IOException {
        ByteBuffer part = ByteBuffer.allocate((int) Math.min(count, COPIED_BYTES_MAX));
        read(position, part);
        return target.write(part.flip());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
