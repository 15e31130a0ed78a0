package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.group.hash.HashInput;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * Hashes of topics (KIP-1101), which show if a topic has changed. Cached until the topic changes. Owned by a
 * coordinator.
 *
 * <p>A hash of one topic, or of several topics, covers these fields:
 *
 * <pre>
 *   topic:      0 (byte) · id (2 longs) · name · number of partitions · each partition
 *   partition:  id · for each rack, sorted: length · name
 *   topics:     the hashes of those topics that exist, sorted by the topics' names
 * </pre>
 *
 * <p>The hash of several topics is 0 if none of them exists.
 */
public final class TopicHashes {
    private static final byte VERSION = 0;

    private final Map<String, Long> known = new HashMap<>();

    public void forget(Collection<String> names) {
        names.forEach(known::remove);
    }

    public long of(SortedSet<String> names, TopicsView topics) {
        HashInput hashes = new HashInput();
        boolean isEmpty = true;
        for (String name : names) {
            TopicsView.Topic topic = topics.byName(name).orElse(null);
            if (topic != null) {
                hashes.putLong(known.computeIfAbsent(name, unknown -> of(topic)));
                isEmpty = false;
            }
        }
        return isEmpty ? 0 : hashes.hash();
    }

    private static long of(TopicsView.Topic topic) {
        HashInput input = new HashInput()
                .putByte(VERSION)
                .putLong(topic.id().mostSignificantBits())
                .putLong(topic.id().leastSignificantBits())
                .putText(topic.name())
                .putInt(topic.partitionCount());
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            input.putInt(partition);
            List<String> racks = topic.racks(partition).stream().sorted().toList();
            for (String rack : racks) {
                input.putInt(rack.length()).putText(rack);
            }
        }
        return input.hash();
    }
}
