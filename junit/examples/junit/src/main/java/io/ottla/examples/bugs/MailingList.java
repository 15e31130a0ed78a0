package io.ottla.examples.bugs;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** A copy of the compacted topic {@code subscribers}. A tombstone ends a subscription. */
final class MailingList {
    private static final TopicPartition SUBSCRIBERS = new TopicPartition("subscribers", 0);

    private final Set<String> names = new TreeSet<>();
    private long nextOffset;

    /** Reads on. That is a bug after a pause longer than {@code delete.retention.ms}: tombstones may be gone. */
    Set<String> resume(Consumer<String, String> consumer) {
        consumer.assign(List.of(SUBSCRIBERS));
        consumer.seek(SUBSCRIBERS, nextOffset);
        nextOffset = consumer.endOffsets(List.of(SUBSCRIBERS)).get(SUBSCRIBERS);
        while (consumer.position(SUBSCRIBERS) < nextOffset) {
            for (var change : consumer.poll(Duration.ofMillis(50))) {
                if (change.value() == null) {
                    names.remove(change.key());
                } else {
                    names.add(change.key());
                }
            }
        }
        return Set.copyOf(names);
    }

    /** Reads the topic anew, which is right after any pause. */
    Set<String> rebuild(Consumer<String, String> consumer) {
        names.clear();
        nextOffset = 0;
        return resume(consumer);
    }
}
