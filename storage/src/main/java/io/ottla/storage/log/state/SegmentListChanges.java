package io.ottla.storage.log.state;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.BackgroundWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Keeps a long {@link SegmentList} by appending to {@value #NAME}, so that a roll need not write all lines again. The
 * list's own file then only refers to that one. A clean stop or a start turns both into one plain list.
 *
 * <pre>
 *   segment-list                           segment-list-changes
 *   -1 checksum length aborted  ─────────► 0 1048576
 *                                          700 0
 *                                          0 0 removed
 * </pre>
 *
 * <p>The reference is replaced in one step. If a power failure takes appended lines, the list counts as damaged, and is
 * never taken for an older one. Release 1.1.0 reads the reference as the checksum of a segment that does not exist, and
 * writes a list of its own.
 *
 * <p>The log's thread prepares each write, and any thread may run it. One write runs at a time.
 */
final class SegmentListChanges {
    static final String NAME = OwnFiles.LIST + "-changes";

    /** A shorter list fits into a page or two. */
    static final int SEGMENTS_MIN = 256;

    private static final String NO_SEGMENT = "-1";
    private static final int LINES_PER_SEGMENT_MAX = 8;

    private final LogState log;
    private final CRC32C crc = new CRC32C();

    /** The first and the last base offset of each range whose lines may be wrong. */
    private final Map<Long, Long> outdated = new TreeMap<>();

    private long sizeBytes;
    private long lineCount;

    /** True from the preparation of a write to its success. */
    private boolean lacksLines;

    SegmentListChanges(LogState log) {
        this.log = log;
        noteOutdated(0, Long.MAX_VALUE);
    }

    static boolean isReference(List<List<String>> lines) {
        return lines.size() == 1
                && lines.getFirst().size() == 4
                && lines.getFirst().getFirst().equals(NO_SEGMENT);
    }

    /** The lines that a reference covers; none if they are damaged. */
    static Stream<String> read(Disk disk, Path folder, List<String> reference) throws IOException {
        ByteBuffer text = AtomicFile.read(disk, folder.resolve(NAME)).orElse(ByteBuffer.allocate(0));
        text.limit(Math.min(text.limit(), Integer.parseInt(reference.get(2))));
        CRC32C found = new CRC32C();
        found.update(text.duplicate());
        return (int) found.getValue() == Integer.parseInt(reference.get(1))
                ? StandardCharsets.UTF_8.decode(text).toString().lines()
                : Stream.empty();
    }

    void noteOutdated(long firstOffset, long lastOffset) {
        outdated.merge(firstOffset, lastOffset, Math::max);
    }

    /** False if a plain list is due, since a write has failed or most lines are obsolete. */
    boolean mayGoOn() {
        return !lacksLines && lineCount <= (long) LINES_PER_SEGMENT_MAX * log.segments.count();
    }

    /** Prepares the write that lists the present segments, and then adds the lines of {@code edit}. */
    BackgroundWrite.Step prepare(List<String> edit) {
        long activeOffset = log.segments.active().baseOffset();
        List<String> lines = new ArrayList<>();
        outdated.forEach((firstOffset, lastOffset) -> {
            SegmentList part = SegmentList.of(log.segments, firstOffset, lastOffset);
            part.abortedChecksums().remove(activeOffset);
            part.leaveOutDoubted(log.health);
            lines.add(SegmentList.removal(firstOffset, lastOffset));
            lines.addAll(part.lines());
        });
        lines.addAll(edit);
        outdated.clear();
        noteOutdated(activeOffset, Long.MAX_VALUE);
        log.health.doubtedGaps().forEach(gap -> noteOutdated(gap.toOffset(), gap.toOffset()));
        lineCount += lines.size();
        lacksLines = true;
        return () -> append(lines);
    }

    private void append(List<String> lines) throws IOException {
        Disk disk = log.environment.disk();
        byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
        crc.update(text);
        try (DiskFile file = disk.open(log.folder.resolve(NAME), Disk.Mode.CREATE)) {
            file.write(sizeBytes, ByteBuffer.wrap(text));
            lacksLines = false;
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            // This makes room for the plain list that the next change writes. Until then, the list counts as damaged.
            disk.delete(log.folder.resolve(NAME));
        }
        sizeBytes += text.length;
        SegmentList.write(
                disk,
                log.folder,
                List.of(NO_SEGMENT + " " + (int) crc.getValue() + " " + sizeBytes + " " + SegmentList.ABORTED));
    }
}
