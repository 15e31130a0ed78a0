package io.ottla.storage.journal;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.wire.io.DirectMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes blocks to the two files of a journal in turn. A round fills one file from its start. The files grow ahead of the
 * blocks and are used again, so most fsyncs change none of the file system's metadata. For one thread at a time.
 */
final class JournalWriter {
    private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);
    private static final int SHARE_OF_VOLUME = 64;
    private static final long ROUND_BYTES_MIN = 32L << 20;
    /** A round ends with an fsync of each segment. So it lasts longer if there are more of them. */
    private static final long ROUND_BYTES_PER_SEGMENT = 1L << 20;

    private static final int GROWTH_BYTES_MAX = 1 << 20;
    private static final int ZEROS_BYTES = 4 * JournalBlock.PAGE_BYTES;

    private final JournalFolder folder;
    private final SpaceReserve reserve;
    private final Consumer<UnforcedSegments> onRoundEnded;
    private final long fileBytesMax;
    private final JournalBlock block;
    private final List<JournalEntry> inBlock = new ArrayList<>();
    private final Map<Long, MarkedSegment> inRound = new LinkedHashMap<>();
    private UnforcedSegments ofLastRound;

    /** Null until the round's first block. */
    private DiskFile file;

    private long fileBytes;
    private long round;
    private long position;
    private boolean hasBlocks;
    private boolean isAbandoned;

    JournalWriter(JournalFolder folder, long bytesMax, SpaceReserve reserve, Consumer<UnforcedSegments> onRoundEnded) {
        this.folder = folder;
        this.reserve = reserve;
        this.onRoundEnded = onRoundEnded;
        this.fileBytesMax = Math.min(bytesMax, space().totalBytes() / SHARE_OF_VOLUME) / 2;
        this.block = new JournalBlock(DirectMemory.allocate(JournalBlock.capacityFor(fileBytesMax)));
        this.ofLastRound = new UnforcedSegments(folder, List.of());
    }

    private Disk.Space space() {
        try {
            return folder.disk().space(folder.logDir());
        } catch (IOException unknown) {
            // Logs also write while the free space is unknown.
            return new Disk.Space(Long.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    /** The entry is durable after the next {@link #commit}. */
    void add(JournalEntry entry) throws IOException {
        if (!block.hasRoomFor(entry)) {
            commit();
        }
        if (block.add(entry)) {
            inBlock.add(entry);
        } else {
            entry.segment().file().force();
        }
    }

    /** Forces the block. If the journal cannot take it, as on a full disk, the segments are forced instead. */
    void commit() throws IOException {
        if (!inBlock.isEmpty() && writeBlock()) {
            Fsync.dataOnce(file);
            position += block.sizeBytes();
            inBlock.forEach(entry -> inRound.put(entry.markId(), entry.segment()));
        } else {
            for (JournalEntry entry : inBlock) {
                entry.segment().file().force();
            }
        }
        inBlock.clear();
        block.clear();
    }

    private boolean writeBlock() throws IOException {
        try {
            if (isAbandoned || !folder.hasFiles()) {
                abandon();
                return false;
            }
            while (!makeRoom()) {
                if (position == 0) {
                    return false;
                }
                endRound();
                onRoundEnded.accept(ofLastRound);
            }
            hasBlocks = true;
            file.write(position, block.seal(round));
            return true;
        } catch (ShortageException passing) {
            return false;
        }
    }

    /** A removed file still takes writes, but no start would find them. So the segments are forced from now on. */
    private void abandon() throws IOException {
        if (!isAbandoned) {
            LOG.warn(
                    "The journal in {} was removed. Each log gets its own fsyncs until the next start",
                    folder.logDir());
        }
        isAbandoned = true;
        forceSegments();
    }

    /** Returns false if this round has no room for the block. */
    private boolean makeRoom() throws IOException {
        if (file == null) {
            file = folder.disk().open(folder.files().get((int) (round % 2)), Disk.Mode.WRITE);
            fileBytes = file.size();
        }
        long end = position + block.sizeBytes();
        long limit = Math.min(fileBytesMax, Math.max(ROUND_BYTES_MIN, inRound.size() * ROUND_BYTES_PER_SEGMENT));
        return end <= limit && (end <= fileBytes || growTo(Math.min(limit, end + Math.min(end, GROWTH_BYTES_MAX))));
    }

    /** Leaves the last of the free space to records. Small writes keep the units of the page cache small. */
    private boolean growTo(long bytes) throws IOException {
        Disk.Space space = space();
        if (space.usableBytes() - (bytes - fileBytes) < 2 * reserve.bytesOf(space.totalBytes())) {
            return false;
        }
        ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
        while (fileBytes < bytes) {
            file.write(fileBytes, zeros.clear().limit((int) Math.min(ZEROS_BYTES, bytes - fileBytes)));
            fileBytes += zeros.limit();
        }
        return true;
    }

    private void endRound() throws IOException {
        ofLastRound.force();
        close();
        ofLastRound = new UnforcedSegments(folder, inRound.values());
        inRound.clear();
        position = 0;
        round++;
    }

    /** Makes all entries needless. */
    void forceSegments() throws IOException {
        endRound();
        ofLastRound.force();
    }

    /** Makes all entries needless, and then empties the files. */
    void erase() throws IOException {
        if (hasBlocks && folder.hasFiles()) {
            forceSegments();
            for (Path path : folder.files()) {
                try (DiskFile used = folder.disk().open(path, Disk.Mode.WRITE)) {
                    used.truncate(0);
                    Fsync.once(used);
                }
            }
            hasBlocks = false;
        }
    }

    void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
