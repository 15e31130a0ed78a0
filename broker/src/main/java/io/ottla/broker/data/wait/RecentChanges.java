package io.ottla.broker.data.wait;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists the partitions that have changed last, for example by new records. The list covers one shard, which owns some
 * of the broker's partitions. A fetch session remembers a position in the list. Its next fetch then reads only the
 * partitions that have changed since. Owned by the shard.
 */
public final class RecentChanges {
    private static final int KEPT = 1 << 10;

    private final TopicPartition[] names = new TopicPartition[KEPT];
    private long end;

    public void note(TopicPartition changed) {
        names[(int) (end % KEPT)] = changed;
        end++;
    }

    /** The position after the last change. */
    public long end() {
        return end;
    }

    /** The partitions that have changed since {@code position}; empty if there were too many to remember. */
    public Optional<List<TopicPartition>> since(long position) {
        if (end - position > KEPT) {
            return Optional.empty();
        }
        List<TopicPartition> changed = new ArrayList<>((int) (end - position));
        for (long at = position; at < end; at++) {
            changed.add(names[(int) (at % KEPT)]);
        }
        return Optional.of(changed);
    }
}
