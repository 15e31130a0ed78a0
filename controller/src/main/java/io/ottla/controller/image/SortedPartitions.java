package io.ottla.controller.image;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * A set of partitions, sorted by topic name and number. Immutable. A tree holds runs of up to {@link #RUN_MAX}
 * partitions in arrays, so a partition takes about 12 bytes, and a change copies one run.
 */
public final class SortedPartitions {
    /** Sorts before all partitions. */
    public static final TopicPartition START = new TopicPartition("", -1);

    static final SortedPartitions EMPTY = new SortedPartitions(TreePMap.empty(), 0);

    private static final int RUN_MAX = 64;

    /** A partition belongs to the run with the highest key that does not exceed the partition. No run is empty. */
    private final TreePMap<TopicPartition, Run> runs;

    private final int size;

    private SortedPartitions(TreePMap<TopicPartition, Run> runs, int size) {
        this.runs = runs;
        this.size = size;
    }

    public int size() {
        return size;
    }

    /** All partitions, in order. */
    public List<TopicPartition> all() {
        return after(START, size);
    }

    /** Up to {@code max} partitions that follow {@code last}, in order. The set need not contain {@code last}. */
    public List<TopicPartition> after(TopicPartition last, int max) {
        List<TopicPartition> found = new ArrayList<>(Math.min(max, size));
        Map.Entry<TopicPartition, Run> entry = runs.floorEntry(last);
        if (entry == null) {
            entry = runs.higherEntry(last);
        }
        for (; entry != null && found.size() < max; entry = runs.higherEntry(entry.getKey())) {
            Run run = entry.getValue();
            int at = run.search(last);
            for (at = at < 0 ? ~at : at + 1; at < run.size() && found.size() < max; at++) {
                found.add(run.get(at));
            }
        }
        return found;
    }

    SortedPartitions plus(TopicPartition partition) {
        Map.Entry<TopicPartition, Run> entry = runs.floorEntry(partition);
        TopicPartition key = entry == null ? START : entry.getKey();
        Run run = entry == null ? Run.NONE : entry.getValue();
        int found = run.search(partition);
        if (found >= 0) {
            return this;
        }
        Run longer = run.with(~found, partition);
        if (longer.size() <= RUN_MAX) {
            return new SortedPartitions(runs.plus(key, longer), size + 1);
        }
        // A snapshot lists the partitions in order, and so leaves full runs.
        boolean isLast = ~found == RUN_MAX && runs.higherKey(key) == null;
        int cut = isLast ? RUN_MAX : RUN_MAX / 2;
        return new SortedPartitions(
                runs.plus(key, longer.slice(0, cut)).plus(longer.get(cut), longer.slice(cut, longer.size())), size + 1);
    }

    SortedPartitions minus(TopicPartition partition) {
        return minus(partition, partition);
    }

    SortedPartitions minusTopic(String name) {
        return minus(new TopicPartition(name, 0), new TopicPartition(name, Integer.MAX_VALUE));
    }

    /** Removes the partitions from {@code first} to {@code last}, both included. */
    private SortedPartitions minus(TopicPartition first, TopicPartition last) {
        TreePMap<TopicPartition, Run> left = runs;
        int removed = 0;
        for (var entry = runs.floorEntry(last); entry != null; entry = runs.lowerEntry(entry.getKey())) {
            Run run = entry.getValue();
            int from = run.search(first);
            int to = run.search(last);
            from = from < 0 ? ~from : from;
            to = to < 0 ? ~to : to + 1;
            if (from < to) {
                left = to - from == run.size()
                        ? left.minus(entry.getKey())
                        : left.plus(entry.getKey(), run.without(from, to));
                removed += to - from;
            }
            if (entry.getKey().compareTo(first) <= 0) {
                break;
            }
        }
        return removed == 0 ? this : new SortedPartitions(left, size - removed);
    }

    /** Compares the partitions. Their division into runs depends on the order of the changes. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SortedPartitions that && (this == that || all().equals(that.all()));
    }

    @Override
    public int hashCode() {
        return size;
    }

    @Override
    public String toString() {
        return all().toString();
    }

    /** Sorted partitions. The topic's name is the string that the image keeps anyway. */
    private static final class Run {
        static final Run NONE = new Run(new String[0], new int[0]);

        private final String[] topics;
        private final int[] ids;

        Run(String[] topics, int[] ids) {
            this.topics = topics;
            this.ids = ids;
        }

        int size() {
            return ids.length;
        }

        TopicPartition get(int at) {
            return new TopicPartition(topics[at], ids[at]);
        }

        /** The index of the partition; if it is missing, the complement of the index at which it belongs. */
        int search(TopicPartition partition) {
            int low = 0;
            int high = ids.length - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int byTopic = topics[middle].compareTo(partition.topic());
                int order = byTopic != 0 ? byTopic : Integer.compare(ids[middle], partition.partition());
                if (order == 0) {
                    return middle;
                }
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return ~low;
        }

        Run with(int at, TopicPartition partition) {
            Run longer = slice(0, size() + 1);
            copyEnd(at, longer, at + 1);
            longer.topics[at] = partition.topic();
            longer.ids[at] = partition.partition();
            return longer;
        }

        Run without(int from, int to) {
            Run shorter = slice(0, size() - (to - from));
            copyEnd(to, shorter, from);
            return shorter;
        }

        Run slice(int from, int to) {
            return new Run(Arrays.copyOfRange(topics, from, to), Arrays.copyOfRange(ids, from, to));
        }

        private void copyEnd(int from, Run target, int at) {
            System.arraycopy(topics, from, target.topics, at, size() - from);
            System.arraycopy(ids, from, target.ids, at, size() - from);
        }
    }
}
