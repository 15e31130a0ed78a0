package io.ottla.broker.console;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Keeps the rows with the largest lags, and counts all rows. So a page about 100,000 groups needs memory only for those
 * that it shows. Of two rows with the same lag, the earlier one leads. For use by one thread.
 */
final class Leading<T> {
    private record Entry<T>(T row, long lag, int index) {}

    private final Comparator<Entry<T>> lastFirst =
            Comparator.<Entry<T>>comparingLong(Entry::lag).thenComparingInt(entry -> -entry.index());
    private final PriorityQueue<Entry<T>> kept = new PriorityQueue<>(lastFirst);
    private final int rowsMax;
    private int count;

    Leading(int rowsMax) {
        this.rowsMax = rowsMax;
    }

    void add(T row, long lag) {
        count++;
        if (kept.size() < rowsMax) {
            kept.add(new Entry<>(row, lag, count));
        } else if (rowsMax > 0 && lag > kept.element().lag()) {
            kept.remove();
            kept.add(new Entry<>(row, lag, count));
        }
    }

    int count() {
        return count;
    }

    List<T> rows() {
        return kept.stream().sorted(lastFirst.reversed()).map(Entry::row).toList();
    }
}
