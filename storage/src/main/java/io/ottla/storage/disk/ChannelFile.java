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
    private final Path path;
    private final FileChannel channel;

    /** The end of the latest fsync, with its failure or null. Null before the first one. */
    private final AtomicReference<CompletableFuture<IOException>> lastSync = new AtomicReference<>();

    ChannelFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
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
        long at = position;
        while (target.hasRemaining()) {
            int count = channel.read(target, at);
            if (count < 0) {
                break;
            }
            at += count;
        }
        return target.position() - start;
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
        return channel.transferTo(position, count, target);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
