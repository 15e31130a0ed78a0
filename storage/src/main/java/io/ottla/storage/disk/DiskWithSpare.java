package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The disk as the metadata log sees it. An operation that finds the volume full takes room from a {@link SpareFile},
 * and is repeated. A node can thus still vote, hand over its partitions, and learn that topics are deleted. Safe for use
 * by several threads.
 */
public final class DiskWithSpare implements Disk {
    public static final String FILE_NAME = "metadata-spare";

    /** An unfinished snapshot could use up the whole spare, and the log can do without it. */
    private static final String DISPENSABLE_SUFFIX = ".part";

    private final Disk disk;
    private final SpareFile spare;
    private volatile boolean isFilling;

    /** @param folder the data folder with the metadata log */
    public DiskWithSpare(Disk disk, Path folder) {
        this.disk = disk;
        this.spare = new SpareFile(disk, folder.resolve(FILE_NAME));
    }

    /** Lets the spare grow with each sync from now on. Called after the start, which is not to wait for it. */
    public void beginFilling() {
        isFilling = true;
    }

    private <T> T withRoom(DiskWork<T> operation) throws IOException {
        while (true) {
            try {
                return operation.run();
            } catch (DiskFullException full) {
                if (!spare.shrink()) {
                    throw full;
                }
            }
        }
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        if (mode == Mode.READ || file.toString().endsWith(DISPENSABLE_SUFFIX)) {
            return disk.open(file, mode);
        }
        return new FileWithSpare(withRoom(() -> disk.open(file, mode)));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        withRoom(() -> {
            disk.rename(from, to);
            return null;
        });
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        return disk.list(folder);
    }

    @Override
    public Entry stat(Path path) throws IOException {
        return disk.stat(path);
    }

    @Override
    public boolean delete(Path path) throws IOException {
        return disk.delete(path);
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        disk.createFolders(folder);
    }

    @Override
    public void createPrivateFolders(Path folder) throws IOException {
        disk.createPrivateFolders(folder);
    }

    @Override
    public void closeToOthers(Path folder) throws IOException {
        disk.closeToOthers(folder);
    }

    @Override
    public void forceDirectory(Path folder) throws IOException {
        disk.forceDirectory(folder);
    }

    @Override
    public String volumeOf(Path folder) {
        return disk.volumeOf(folder);
    }

    @Override
    public Space space(Path folder) throws IOException {
        return disk.space(folder);
    }

    @Override
    public Optional<AutoCloseable> lock(Path file) throws IOException {
        return disk.lock(file);
    }

    @Override
    public Optional<String> cacheId(Path file) throws IOException {
        return disk.cacheId(file);
    }

    private final class FileWithSpare implements DiskFile {
        private final DiskFile file;

        FileWithSpare(DiskFile file) {
            this.file = file;
        }

        @Override
        public void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException {
            int[] starts = new int[count];
            for (int index = 0; index < count; index++) {
                starts[index] = buffers[first + index].position();
            }
            withRoom(() -> {
                // A failed write may have consumed any part of the buffers.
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

        /** A failed sync is never repeated: the kernel may have dropped the bytes, and would report success. */
        @Override
        public void force() throws IOException {
            file.force();
            if (isFilling) {
                spare.grow();
            }
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            return file.read(position, target);
        }

        @Override
        public int sectorBytes() {
            return file.sectorBytes();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long sizeBytes) throws IOException {
            file.truncate(sizeBytes);
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return file.transferTo(position, count, target);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
