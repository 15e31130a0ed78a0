package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileSteps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code .txnindex} file of a segment. It lists the aborted transactions that end in the segment, in the order of
 * their markers. A segment without aborted transactions has no such file. Used by one {@link SegmentIndexes}.
 */
final class TransactionIndex {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionIndex.class);

    private final LogFile file;
    private int entries;
    /** The sum of the entries' checksums. */
    private int checksum;

    /** Opens the index in {@code file}; with 0 entries, the file need not exist. */
    TransactionIndex(LogFile file, int entries, int checksum) {
        this.file = file;
        this.entries = entries;
        this.checksum = checksum;
    }

    LogFile file() {
        return file;
    }

    int entries() {
        return entries;
    }

    int checksum() {
        return checksum;
    }

    void append(AbortedTransaction transaction) throws IOException {
        if (entries == 0 && !file.exists()) {
            file.create();
        }
        ByteBuffer block = file.pool().block();
        transaction.put(block);
        file.write((long) entries * AbortedTransaction.SIZE, block.flip());
        count(transaction);
    }

    /** Each entry is a step of its own, so that a failure leaves no whole entry in the file that is not counted. */
    void appendLater(List<AbortedTransaction> transactions, BackgroundWrite write) {
        for (int i = 0; i < transactions.size(); i++) {
            AbortedTransaction transaction = transactions.get(i);
            long position = (long) (entries + i) * AbortedTransaction.SIZE;
            ByteBuffer entry = ByteBuffer.allocate(AbortedTransaction.SIZE);
            transaction.put(entry);
            write.add(
                    file.apart(Disk.Mode.CREATE, open -> open.write(position, entry.flip())), () -> count(transaction));
        }
    }

    private void count(AbortedTransaction transaction) {
        entries++;
        checksum += transaction.checksum();
    }

    /**
     * Finds the transactions that have records between the offsets {@code from} and {@code to} (exclusive), and adds
     * them to {@code found}.
     *
     * @return whether the list is complete, so that later segments need not be asked
     */
    boolean collect(long from, long to, List<AbortedTransaction> found) throws IOException {
        return forEach(entryBefore(from), transaction -> {
            if (transaction.lastOffset() >= from && transaction.firstOffset() < to) {
                found.add(transaction);
            }
            return transaction.lastStableOffset() < to;
        });
    }

    /** Removes the transactions whose markers are at {@code offset} or later. */
    void truncateTo(long offset, FileSteps steps) throws IOException {
        int[] removed = {0};
        int[] keptChecksum = {checksum};
        forEach(entryBefore(offset), transaction -> {
            if (removed[0] > 0 || transaction.lastOffset() >= offset) {
                removed[0]++;
                keptChecksum[0] -= transaction.checksum();
            }
            return true;
        });
        if (removed[0] > 0) {
            entries -= removed[0];
            checksum = entries == 0 ? 0 : keptChecksum[0];
            // No flush forces an empty index.
            file.cut((long) entries * AbortedTransaction.SIZE, steps);
        }
    }

    /** Deletes the file. */
    void clear() throws IOException {
        file.close();
        file.pool().disk().delete(file.path());
        entries = 0;
        checksum = 0;
    }

    /** The entries before the first one that is damaged. */
    List<AbortedTransaction> readable() throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        try {
            forEach(0, found::add);
        } catch (CorruptLogException damaged) {
            LOG.debug("{}", damaged.getMessage());
        }
        return found;
    }

    /** Reads the file, and computes its checksum. Returns the damage; empty when none is visible. */
    Optional<String> defect(long baseOffset) throws IOException {
        String[] found = {null};
        checksum = 0;
        try {
            forEach(0, transaction -> {
                checksum += transaction.checksum();
                if (!transaction.canEndIn(baseOffset)) {
                    found[0] = file.path() + " has an impossible entry: " + transaction;
                }
                return found[0] == null;
            });
        } catch (CorruptLogException unreadable) {
            return Optional.of(unreadable.getMessage());
        }
        return Optional.ofNullable(found[0]);
    }

    /** An entry at which to begin a search for the markers from {@code offset} on. The first of them is within a block. */
    private int entryBefore(long offset) throws IOException {
        int low = 0;
        int high = entries;
        while (high - low > file.pool().block().capacity() / AbortedTransaction.SIZE) {
            int middle = (low + high) >>> 1;
            ByteBuffer entry = file.pool().block().limit(AbortedTransaction.SIZE);
            file.read((long) middle * AbortedTransaction.SIZE, entry);
            // A zeroed entry must not hide the earlier ones.
            long markerOffset =
                    entry.hasRemaining() ? 0 : AbortedTransaction.read(entry, 0).lastOffset();
            if (markerOffset > 0 && markerOffset < offset) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Passes the entries from {@code start} on to {@code more}, until it returns false. Returns whether that happened. */
    private boolean forEach(int start, Predicate<AbortedTransaction> more) throws IOException {
        int blockEntries = file.pool().block().capacity() / AbortedTransaction.SIZE;
        for (int first = start; first < entries; first += blockEntries) {
            int count = Math.min(blockEntries, entries - first);
            ByteBuffer block = file.pool().block().limit(count * AbortedTransaction.SIZE);
            long position = (long) first * AbortedTransaction.SIZE;
            file.read(position, block);
            block.flip();
            for (int i = 0; i < count; i++) {
                int at = i * AbortedTransaction.SIZE;
                boolean isRead = at + AbortedTransaction.SIZE <= block.limit();
                if (!isRead && file.hasBadSectorAt(position + block.limit())) {
                    throw file.unreadableIndex(describe(first + i) + ": " + Damage.BAD_SECTOR);
                }
                if (!isRead || !AbortedTransaction.isKnownVersion(block, at)) {
                    throw file.damagedIndex(describe(first + i));
                }
                if (!more.test(AbortedTransaction.read(block, at))) {
                    return true;
                }
            }
        }
        return false;
    }

    private String describe(int damagedEntry) {
        return "Entry " + damagedEntry + " of the transaction index " + file.path() + " is damaged";
    }
}
