package io.ottla.broker.data.logs;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The logs whose recovery has not begun. A log that a request needs overtakes the others. Any thread may use the queue,
 * and each log is taken once.
 */
final class RecoveryQueue {
    private final Set<TopicPartition> untaken = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> hurried = ConcurrentHashMap.newKeySet();
    private final Queue<TopicPartition> wanted = new ConcurrentLinkedQueue<>();
    private final Queue<TopicPartition> all;

    RecoveryQueue(Collection<TopicPartition> logs) {
        untaken.addAll(logs);
        all = new ConcurrentLinkedQueue<>(logs);
    }

    /** Does nothing if the log is unknown, taken or hurried already. */
    void hurry(TopicPartition log) {
        if (untaken.contains(log) && hurried.add(log)) {
            wanted.add(log);
        }
    }

    /** Takes up to {@code max} logs; none at the queue's end. Wanted logs come alone, so that they wait for no others. */
    List<TopicPartition> take(int max) {
        List<TopicPartition> urgent = take(wanted, max);
        return urgent.isEmpty() ? take(all, max) : urgent;
    }

    private List<TopicPartition> take(Queue<TopicPartition> from, int max) {
        List<TopicPartition> taken = new ArrayList<>();
        while (taken.size() < max) {
            TopicPartition log = from.poll();
            if (log == null) {
                break;
            }
            if (untaken.remove(log)) {
                taken.add(log);
            }
        }
        return taken;
    }
}
