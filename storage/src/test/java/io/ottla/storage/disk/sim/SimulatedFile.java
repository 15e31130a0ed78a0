package io.ottla.storage.disk.sim;

import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open file of a {@link SimulatedDisk}. Use both on the same thread. */
final class SimulatedFile implements DiskFile {
    private final SimulatedDisk disk;
    private final Path path;
    private final Inode inode;
    private boolean open = true;
    private int knownFailures;

    SimulatedFile(SimulatedDisk disk, Path path, Inode inode) {
        this.disk = disk;
        this.path = path;
        this.inode = inode;
        this.knownFailures = inode.pastFailures();
        inode.countHandles(1);
        disk.opened();
    }

    @Override
    public void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
        checkOpen();
        if (count > 1) {
            disk.noteGatheringWrite();
        }
        int total = 0;
        for (int i = first; i < first + count; i++) {
            total += buffers[i].remaining();
        }
        byte[] bytes = new byte[total];
        int at = 0;
        for (int i = first; i < first + count; i++) {
            int length = buffers[i].remaining();
            buffers[i].get(bytes, at, length);
            at += length;
        }
        disk.write(path, inode, position, bytes);
    }

    @Override
    public void write(long position, ByteBuffer buffer) throws IOException {
        write(position, new ByteBuffer[] {buffer}, 0, 1);
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        checkOpen();
        disk.beforeRead(path);
        long readableBytes = inode.readableBytes(position);
        if (readableBytes < target.remaining()) {
            // Some kernels deliver the bytes before the bad sector, and others fail the whole read.
            boolean isShort = (position + readableBytes) / sectorBytes() % 2 == 0;
            target.put(inode.read(position, isShort ? readableBytes : 0));
            throw badSector();
        }
        ByteBuffer bytes = inode.read(position, target.remaining());
        int count = bytes.remaining();
        target.put(bytes);
        return count;
    }

    private static IOException badSector() {
        return new IOException("Input/output error");
    }

    @Override
    public int sectorBytes() {
        return SimulatedDisk.BAD_SECTOR_BYTES;
    }

    @Override
    public long size() throws IOException {
        checkOpen();
        return inode.size();
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        checkOpen();
        disk.truncate(path, inode, sizeBytes);
    }

    @Override
    public void force() throws IOException {
        checkOpen();
        disk.force(path, inode);
        int before = knownFailures;
        knownFailures = inode.tellFailures();
        if (knownFailures != before) {
            throw disk.writeback().tellFailure(path);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        checkOpen();
        disk.beforeRead(path);
        long readableBytes = inode.readableBytes(position);
        if (readableBytes == 0) {
            throw badSector();
        }
        return target.write(inode.read(position, Math.min(count, readableBytes)));
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            inode.countHandles(-1);
            disk.closed();
        }
    }

    private void checkOpen() throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
    }
}
