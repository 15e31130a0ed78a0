package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Topics for tests of consumer groups. Immutable. A topic's id is computed from its name, so that it is the same in
 * each run.
 */
public record TestTopics(SortedMap<String, Topic> topics, long version) implements TopicsView {
    public static final TestTopics NONE = new TestTopics(Collections.emptySortedMap(), 0);

    private record TestTopic(Uuid id, String name, int partitionCount, List<String> rackOfEach) implements Topic {
        @Override
        public List<String> racks(int partition) {
            return rackOfEach;
        }
    }

    public static Uuid id(String name) {
        return new Uuid(0x4000, name.hashCode() & 0xFFFFFFFFL);
    }

    /** A copy with one more topic. Each of its partitions has replicas in all {@code racks}. */
    public TestTopics with(String name, int partitionCount, String... racks) {
        SortedMap<String, Topic> more = new TreeMap<>(topics);
        more.put(name, new TestTopic(id(name), name, partitionCount, List.of(racks)));
        return new TestTopics(more, version + 1);
    }

    public TestTopics without(String name) {
        SortedMap<String, Topic> fewer = new TreeMap<>(topics);
        fewer.remove(name);
        return new TestTopics(fewer, version + 1);
    }

    @Override
    public Optional<Topic> byName(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    @Override
    public Optional<Topic> byId(Uuid id) {
        return topics.values().stream().filter(topic -> topic.id().equals(id)).findFirst();
    }

    @Override
    public Collection<String> names() {
        return topics.keySet();
    }
}
