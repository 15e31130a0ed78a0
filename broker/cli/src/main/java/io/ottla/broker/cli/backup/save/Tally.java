package io.ottla.broker.cli.backup.save;

import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Numbers the copies of a run, and collects what its partitions have to tell. */
final class Tally {
    private final Map<Remark, Set<String>> remarks = new EnumMap<>(Remark.class);
    private long nextCopy;
    private long missedOffsets;
    private long movedStarts;

    Tally(long nextCopy) {
        this.nextCopy = nextCopy;
    }

    long nextCopy() {
        return nextCopy;
    }

    Copy newCopy(long startOffset) {
        return new Copy(nextCopy++, startOffset);
    }

    void remark(Remark remark, TopicPartition partition) {
        remarks.computeIfAbsent(remark, first -> new TreeSet<>()).add(partition.toString());
    }

    /** @param missed the number of deleted offsets that the backup lacks */
    void startMoved(TopicPartition partition, long missed) {
        movedStarts++;
        missedOffsets += missed;
        if (missed > 0) {
            remark(Remark.MISSED, partition);
        }
    }

    long movedStarts() {
        return movedStarts;
    }

    long missedOffsets() {
        return missedOffsets;
    }

    void tell(Consumer<String> out) {
        remarks.forEach((remark, names) -> {
            String count = remark == Remark.MISSED ? " (" + Words.some(missedOffsets, "offset") + ")" : "";
            out.accept(remark.text + count + ": " + Names.shown(names) + ".");
        });
    }
}
