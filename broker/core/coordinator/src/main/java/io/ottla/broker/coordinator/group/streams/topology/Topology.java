package io.ottla.broker.coordinator.group.streams.topology;

import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.record.group.StreamsGroupTopologyValue;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.CopartitionGroup;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.Subtopology;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.TopicConfig;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.TopicInfo;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The subtopologies of an application, each with the topics that it reads and writes. Never changed. */
public final class Topology {
    private final StreamsGroupTopologyValue stored;
    private final SortedMap<String, Subtopology> subtopologies = new TreeMap<>();
    /** The id of the subtopology that reads each topic. */
    private final Map<String, String> readers = new HashMap<>();

    private final SortedMap<String, TopicInfo> internalTopics = new TreeMap<>();
    private final SortedSet<String> neededTopics = new TreeSet<>();

    public Topology(StreamsGroupTopologyValue stored) {
        this.stored = stored;
        for (Subtopology subtopology : stored.subtopologies()) {
            subtopologies.put(subtopology.subtopologyId(), subtopology);
            inputsOf(subtopology).forEach(topic -> readers.put(topic, subtopology.subtopologyId()));
            subtopology.repartitionSourceTopics().forEach(topic -> internalTopics.put(topic.name(), topic));
            subtopology.stateChangelogTopics().forEach(topic -> internalTopics.put(topic.name(), topic));
        }
        neededTopics.addAll(readers.keySet());
        neededTopics.addAll(internalTopics.keySet());
    }

    public static Topology of(StreamsGroupHeartbeatRequest.Topology sent) {
        return new Topology(new StreamsGroupTopologyValue()
                .epoch(sent.epoch())
                .subtopologies(
                        sent.subtopologies().stream().map(Topology::subtopology).toList()));
    }

    private static Subtopology subtopology(StreamsGroupHeartbeatRequest.Subtopology sent) {
        return new Subtopology()
                .subtopologyId(sent.subtopologyId())
                .sourceTopics(sent.sourceTopics())
                .sourceTopicRegex(sent.sourceTopicRegex())
                .repartitionSinkTopics(sent.repartitionSinkTopics())
                .repartitionSourceTopics(sent.repartitionSourceTopics().stream()
                        .map(Topology::topic)
                        .toList())
                .stateChangelogTopics(sent.stateChangelogTopics().stream()
                        .map(Topology::topic)
                        .toList())
                .copartitionGroups(sent.copartitionGroups().stream()
                        .map(group -> new CopartitionGroup()
                                .sourceTopics(group.sourceTopics())
                                .sourceTopicRegex(group.sourceTopicRegex())
                                .repartitionSourceTopics(group.repartitionSourceTopics()))
                        .toList());
    }

    private static TopicInfo topic(StreamsGroupHeartbeatRequest.TopicInfo sent) {
        return new TopicInfo()
                .name(sent.name())
                .partitions(sent.partitions())
                .replicationFactor(sent.replicationFactor())
                .topicConfigs(sent.topicConfigs().stream()
                        .map(config -> new TopicConfig().key(config.key()).value(config.value()))
                        .toList());
    }

    static Stream<String> inputsOf(Subtopology subtopology) {
        return Stream.concat(
                subtopology.sourceTopics().stream(),
                subtopology.repartitionSourceTopics().stream().map(TopicInfo::name));
    }

    /** The source and repartition topics that a task reads. */
    public List<String> inputsOf(Task task) {
        return Stream.ofNullable(subtopologies.get(task.subtopologyId()))
                .flatMap(each -> inputsOf(each))
                .toList();
    }

    public StreamsGroupTopologyValue stored() {
        return stored;
    }

    public int epoch() {
        return stored.epoch();
    }

    /** All subtopologies, sorted by id. */
    public Collection<Subtopology> subtopologies() {
        return Collections.unmodifiableCollection(subtopologies.values());
    }

    /** The repartition and changelog topics, sorted by name. */
    Collection<TopicInfo> internalTopics() {
        return internalTopics.values();
    }

    /** The topics that must exist before tasks are assigned. */
    public SortedSet<String> neededTopics() {
        return Collections.unmodifiableSortedSet(neededTopics);
    }

    public boolean hasSubtopology(String id) {
        return subtopologies.containsKey(id);
    }

    public boolean reads(String topic) {
        return readers.containsKey(topic);
    }

    /** The task that reads a partition; empty if the application does not read the topic. */
    public Optional<Task> taskOf(String topic, int partition) {
        return Optional.ofNullable(readers.get(topic)).map(id -> new Task(id, partition));
    }

    public boolean hasState(Task task) {
        return !subtopologies.get(task.subtopologyId()).stateChangelogTopics().isEmpty();
    }

    /** Tells if the two differ at most in the order of their subtopologies. */
    public boolean matches(Topology other) {
        return epoch() == other.epoch() && subtopologies.equals(other.subtopologies);
    }
}
