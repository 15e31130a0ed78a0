package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.WrittenRange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Has the kernel write back a shard's fresh records in one log directory, as fast as they arrive. Left alone, the kernel
 * writes hundreds of megabytes at once, and appends wait behind them for 100 ms and more. Owned by the shard.
 *
 * <p>The oldest records go once more than {@link #dirtyBytesMax} wait. So a few busy logs are written in large pieces,
 * many logs in small ones, and a broker with little traffic does nothing. If the disk lags behind, the ranges grow, and no
 * producer is held back.
 */
final class SteadyWriteback {
    private final long dirtyBytesMax;
    private final Shard shard;
    private final DiskWork threads;

    /** The oldest comes first. */
    private final Map<AdvisedFile, WrittenRange> dirty = new LinkedHashMap<>();

    private long dirtyBytes;
    private boolean isRunning;

    SteadyWriteback(long dirtyBytesMax, Shard shard, DiskWork threads) {
        this.dirtyBytesMax = dirtyBytesMax;
        this.shard = shard;
        this.threads = threads;
    }

    void add(WrittenRange range) {
        WrittenRange before = dirty.get(range.file());
        WrittenRange both = before == null ? range : before.with(range);
        dirty.put(range.file(), both);
        dirtyBytes += both.bytes() - (before == null ? 0 : before.bytes());
        if (!isRunning) {
            startDue();
        }
    }

    /** Leaves the rest to the flush of a closing log. */
    void stop() {
        dirty.clear();
        dirtyBytes = 0;
    }

    private void startDue() {
        List<WrittenRange> due = new ArrayList<>();
        for (Iterator<WrittenRange> oldest = dirty.values().iterator(); oldest.hasNext(); ) {
            WrittenRange range = oldest.next();
            if (dirtyBytes > dirtyBytesMax || range.bytes() >= PageCache.CHUNK_BYTES) {
                oldest.remove();
                dirtyBytes -= range.bytes();
                due.add(range);
            }
        }
        isRunning = !due.isEmpty();
        if (isRunning) {
            threads.submit(
                    () -> due.forEach(WrittenRange::startWriteback),
                    outcome -> shard.sendEvenIfFull(turn -> startDue()));
        }
    }
}
