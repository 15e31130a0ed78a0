package io.ottla.controller.driver;

import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Sectors;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the snapshots and then the segments of a metadata log, each from the oldest on. Changes nothing, and does not
 * need the log to be open or undamaged. Reads piece by piece, since a segment may be larger than the heap.
 */
record MetadataFiles(Disk disk, List<Path> paths) {
    private static final int WINDOW_BYTES = 1 << 20;

    static MetadataFiles in(Disk disk, MetadataFolder folder) throws IOException {
        List<String> names = disk.exists(folder.log()) ? disk.list(folder.log()) : List.of();
        List<Path> paths = new ArrayList<>();
        for (String suffix : List.of(".checkpoint", ".log")) {
            for (String name : names) {
                if (name.endsWith(suffix)) {
                    paths.add(folder.log().resolve(name));
                }
            }
        }
        return new MetadataFiles(disk, paths);
    }

    /** These files without the older snapshots. There may be many, and a start does not need them to be readable. */
    MetadataFiles fromLatestSnapshot() {
        int first = 0;
        for (int index = 0; index < paths.size(); index++) {
            if (MetadataFolder.snapshotOf(paths.get(index).getFileName().toString())
                    .isPresent()) {
                first = index;
            }
        }
        return new MetadataFiles(disk, paths.subList(first, paths.size()));
    }

    /** Passes all readable records to {@code visitor}. The segments may repeat what the snapshots have. */
    void visit(MetadataVisitor visitor) throws IOException {
        for (Path path : paths) {
            try {
                visit(path, visitor);
            } catch (MalformedMessage damaged) {
                // The visitor has the records before the damage.
            }
        }
    }

    /** @throws MalformedMessage at a damaged batch, and at a record of an unknown type or version */
    void visit(Path path, MetadataVisitor visitor) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, file.size()));
            long position = 0;
            while (position < file.size() && window.capacity() <= 2 * MetadataBatches.BATCH_BYTES_MAX) {
                Sectors.readAround(file, position, window.clear());
                int wholeBytes = MetadataBatches.visit(window.flip(), visitor);
                if (wholeBytes == 0 && window.limit() < window.capacity()) {
                    return;
                }
                if (wholeBytes == 0) {
                    window = ByteBuffer.allocate(2 * window.capacity());
                }
                position += wholeBytes;
            }
        } catch (NoSuchFileException deleted) {
            // A running controller deletes old files.
        }
    }

    /** Tells if any file has a short ASCII text. Much faster than {@link #visit}, since no record is decoded. */
    boolean contain(String text) throws IOException {
        for (Path path : paths) {
            try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
                // The windows overlap, since the text may lie across the end of one.
                ByteBuffer window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES + text.length(), file.size()));
                for (long position = 0; position < file.size(); position += WINDOW_BYTES) {
                    Sectors.readAround(file, position, window.clear());
                    if (new String(window.array(), 0, window.position(), StandardCharsets.ISO_8859_1).contains(text)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
