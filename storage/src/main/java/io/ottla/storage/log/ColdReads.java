package io.ottla.storage.log;

import io.ottla.storage.segment.LogSegment;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log's thread from waiting for the disk. Before this thread reads old records, another thread runs a {@link
 * ColdRead}, which brings the records into memory. Owned by the log's thread.
 */
public final class ColdReads {
    /** A read ahead loads enough records for this many reads of the client. */
    private static final int READS_AHEAD = 8;

    private static final int AHEAD_BYTES_MAX = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ColdReads.class);

    private final LogState log;
    private final LogFlusher flusher;

    ColdReads(LogState log, LogFlusher flusher) {
        this.log = log;
        this.flusher = flusher;
    }

    /**
     * Returns the read that another thread must run before the log's thread reads from {@code startOffset} on. Empty
     * when the records are probably in memory, or when there are none.
     *
     * @param maxBytes how much the log's thread will read
     */
    public Optional<ColdRead> before(long startOffset, int maxBytes) {
        // A reader that allows 0 bytes may still get one batch.
        int wanted = Math.max(1, maxBytes);
        if (startOffset < log.logStartOffset || startOffset >= log.logEndOffset || isCached(startOffset, wanted)) {
            return Optional.empty();
        }
        return Optional.of(read(startOffset, wanted, Math.min(wanted, AHEAD_BYTES_MAX)));
    }

    /**
     * A read ahead: it brings the client's next records into memory before the client asks for them. Empty until the
     * client has nearly reached the end of the last cold read. Each read ahead is returned only once.
     */
    public Optional<ColdRead> ahead(long startOffset, int maxBytes) {
        int wanted = Math.max(1, maxBytes);
        OptionalLong next = log.cached.next(startOffset, wanted);
        if (next.isEmpty() || next.getAsLong() >= log.logEndOffset || isCached(next.getAsLong(), wanted)) {
            return Optional.empty();
        }
        int ahead = (int) Math.min((long) READS_AHEAD * wanted, AHEAD_BYTES_MAX);
        return Optional.of(read(next.getAsLong(), wanted, ahead));
    }

    private ColdRead read(long startOffset, int maxBytes, int aheadBytes) {
        int index = log.segments.floor(startOffset);
        LogSegment segment = log.segments.get(index);
        long segmentEndOffset =
                index + 1 < log.segments.count() ? log.segments.get(index + 1).baseOffset() : log.logEndOffset;
        ColdRead.Source source =
                new ColdRead.Source(log.environment.disk(), log.folder, segment.facts(), segmentEndOffset, rewrites());
        return new ColdRead(source, startOffset, maxBytes, aheadBytes);
    }

    private boolean isCached(long offset, int wanted) {
        return log.cached.has(offset, wanted, log.environment.cacheClock().age());
    }

    /**
     * Notes the result of a read that has run.
     *
     * @return how many bytes can be read; fewer than asked for if a batch is damaged
     */
    public int ended(ColdRead read) {
        CacheClock clock = log.environment.cacheClock();
        clock.passed(read.readBytes());
        if (read.source().rewrites() != rewrites()) {
            // The files were compacted or truncated meanwhile, so the result no longer applies.
            return read.maxBytes();
        }
        if (read.toOffset() > read.fromOffset()) {
            log.cached.noteRead(read.fromOffset(), read.toOffset(), read.maxBytes(), clock.age());
        }
        if (read.damage() != null) {
            LOG.error(
                    "{} is damaged: {}. Clients that read from offset {} on get an error",
                    log.partition,
                    read.damage(),
                    read.fromOffset());
        }
        return Math.min(read.goodBytes(), read.maxBytes());
    }

    /** The number of changes to the log's files other than appends. */
    long rewrites() {
        return flusher.truncations() + log.segments.replacements();
    }
}
