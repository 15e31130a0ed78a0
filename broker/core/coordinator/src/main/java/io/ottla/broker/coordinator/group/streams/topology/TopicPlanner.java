package io.ottla.broker.coordinator.group.streams.topology;

import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.CopartitionGroup;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.Subtopology;
import io.ottla.wire.record.group.StreamsGroupTopologyValue.TopicInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Derives the tasks and the internal topics of a topology.
 *
 * <ol>
 *   <li>A repartition topic has the partitions that the application asks for, else as many as its writer's largest input.
 *   <li>Topics that are joined need the same number. Repartition topics without a fixed number adapt.
 *   <li>A subtopology has a task for each partition of its largest input, and its changelogs a partition for each task.
 * </ol>
 */
public final class TopicPlanner {
    /** Bounds the memory of a group, since many subtopologies may name the same large topic. */
    public static final int TASKS_MAX = 50_000;

    /** Bounds the list of endpoints, which names each partition that a task reads. */
    private static final int INPUT_PARTITIONS_MAX = 200_000;

    private final Topology topology;
    private final TopicsView topics;
    private final List<Subtopology> subtopologies;
    /** The number of partitions that each topic should have. */
    private final Map<String, Integer> wanted = new HashMap<>();

    /** The numbers of partitions that the application has chosen for repartition topics. */
    private final Set<Integer> fixedSizes = new TreeSet<>();

    private TopicPlanner(Topology topology, TopicsView topics) {
        this.topology = topology;
        this.topics = topics;
        // The first writer of a repartition topic decides its size. Kafka visits the writers in the order of a hash
        // table. With another order, each would refuse some topics that the other has created.
        Map<String, Subtopology> byId = new HashMap<>();
        topology.stored().subtopologies().forEach(each -> byId.put(each.subtopologyId(), each));
        this.subtopologies = List.copyOf(byId.values());
    }

    public static TopicPlan plan(Topology topology, TopicsView topics) {
        TopicPlanner planner = new TopicPlanner(topology, topics);
        return planner.findSources()
                .or(planner::sizeRepartitionTopics)
                .or(planner::alignJoins)
                .or(planner::checkSize)
                .or(planner::findInternalTopics)
                .orElseGet(planner::listTasks);
    }

    // Each step returns the plan if it meets an obstacle.

    private Optional<TopicPlan> findSources() {
        SortedSet<String> missing = new TreeSet<>();
        for (Subtopology subtopology : subtopologies) {
            for (String name : subtopology.sourceTopics()) {
                topics.byName(name)
                        .ifPresentOrElse(topic -> wanted.put(name, topic.partitionCount()), () -> missing.add(name));
            }
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(new TopicPlan.SourcesMissing(List.copyOf(missing)));
    }

    private Optional<TopicPlan> sizeRepartitionTopics() {
        for (TopicInfo topic : topology.internalTopics()) {
            if (topic.partitions() > 0) {
                wanted.put(topic.name(), topic.partitions());
                fixedSizes.add(topic.partitions());
            }
        }
        List<Subtopology> open = subtopologies;
        while (!open.isEmpty()) {
            List<Subtopology> later = new ArrayList<>();
            for (Subtopology writer : open) {
                Topology.inputsOf(writer)
                        .filter(wanted::containsKey)
                        .mapToInt(wanted::get)
                        .max()
                        .ifPresentOrElse(
                                largest -> writer.repartitionSinkTopics()
                                        .forEach(sink -> wanted.putIfAbsent(sink, largest)),
                                () -> later.add(writer));
            }
            if (later.size() == open.size()) {
                return Optional.of(
                        new TopicPlan.Unsound(
                                "Each subtopology must get records from a source topic, directly or through repartition topics."));
            }
            open = later;
        }
        return subtopologies.stream()
                .flatMap(each -> Topology.inputsOf(each))
                .filter(topic -> !wanted.containsKey(topic))
                .findFirst()
                .map(topic -> new TopicPlan.Unsound(
                        "The repartition topic " + topic + " needs a subtopology that writes it."));
    }

    private Optional<TopicPlan> alignJoins() {
        for (Subtopology subtopology : subtopologies) {
            for (CopartitionGroup join : subtopology.copartitionGroups()) {
                Optional<TopicPlan> obstacle = align(subtopology, join);
                if (obstacle.isPresent()) {
                    return obstacle;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<TopicPlan> align(Subtopology subtopology, CopartitionGroup join) {
        Map<String, Integer> fixed = new TreeMap<>();
        Map<String, Integer> adapting = new TreeMap<>();
        for (int index : join.sourceTopics()) {
            fixed.computeIfAbsent(subtopology.sourceTopics().get(index), this::partitionsOf);
        }
        for (int index : join.repartitionSourceTopics()) {
            TopicInfo topic = subtopology.repartitionSourceTopics().get(index);
            (topic.partitions() > 0 ? fixed : adapting).computeIfAbsent(topic.name(), this::partitionsOf);
        }
        if (fixed.values().stream().distinct().count() > 1) {
            return Optional.of(new TopicPlan.WrongPartitions(
                    "Following topics do not have the same number of partitions: [" + fixed + "]"));
        }
        fixed.values().stream()
                .findFirst()
                .or(() -> sizeFixedElsewhere(adapting.keySet()))
                .or(() -> adapting.values().stream().max(Integer::compare))
                .ifPresent(count -> adapting.keySet().forEach(topic -> wanted.put(topic, count)));
        return Optional.empty();
    }

    /**
     * The size of all repartition topics with a fixed size, if they agree. Kafka demands it of a join of adapting topics,
     * even though they are not joined with those. Empty if one of the joined topics exists with another size.
     */
    private Optional<Integer> sizeFixedElsewhere(Set<String> joined) {
        if (fixedSizes.size() != 1) {
            return Optional.empty();
        }
        int size = fixedSizes.iterator().next();
        boolean fits = joined.stream()
                .flatMap(topic -> topics.byName(topic).stream())
                .allMatch(existing -> existing.partitionCount() == size);
        return fits ? Optional.of(size) : Optional.empty();
    }

    private Optional<TopicPlan> checkSize() {
        long tasks = subtopologies.stream().mapToLong(this::taskCountOf).sum();
        long inputs = subtopologies.stream()
                .flatMap(each -> Topology.inputsOf(each))
                .mapToLong(this::partitionsOf)
                .sum();
        if (tasks <= TASKS_MAX && inputs <= INPUT_PARTITIONS_MAX) {
            return Optional.empty();
        }
        return Optional.of(
                new TopicPlan.WrongPartitions("A group may have " + TASKS_MAX + " tasks at most, which read up to "
                        + INPUT_PARTITIONS_MAX + " partitions. Use fewer partitions, or split the application."));
    }

    private Optional<TopicPlan> findInternalTopics() {
        for (Subtopology subtopology : subtopologies) {
            int tasks = taskCountOf(subtopology);
            subtopology.stateChangelogTopics().forEach(topic -> wanted.put(topic.name(), tasks));
        }
        List<NewTopic> missing = new ArrayList<>();
        for (TopicInfo topic : topology.internalTopics()) {
            int expected = wanted.get(topic.name());
            if (topics.byName(topic.name()).isEmpty()) {
                missing.add(newTopic(topic, expected));
            } else if (partitionsOf(topic.name()) != expected) {
                return Optional.of(new TopicPlan.WrongPartitions(
                        "Existing topic " + topic.name() + " has different number of partitions: expected " + expected
                                + ", found " + partitionsOf(topic.name())));
            }
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(new TopicPlan.InternalsMissing(missing));
    }

    private static NewTopic newTopic(TopicInfo topic, int partitions) {
        Map<String, String> configs = new LinkedHashMap<>();
        topic.topicConfigs().forEach(config -> configs.put(config.key(), config.value()));
        short replicas = topic.replicationFactor() == 0 ? CreateTopics.DEFAULT : topic.replicationFactor();
        return new NewTopic(topic.name(), partitions, replicas, List.of(), configs);
    }

    private TopicPlan listTasks() {
        return new TopicPlan.Ready(topology.subtopologies().stream()
                .flatMap(each -> IntStream.range(0, taskCountOf(each))
                        .mapToObj(partition -> new Task(each.subtopologyId(), partition)))
                .toList());
    }

    private int taskCountOf(Subtopology subtopology) {
        return Topology.inputsOf(subtopology).mapToInt(this::partitionsOf).max().orElseThrow();
    }

    /** The number of partitions that a topic has, or will have once it is created. */
    private int partitionsOf(String topic) {
        return topics.byName(topic).map(TopicsView.Topic::partitionCount).orElseGet(() -> wanted.get(topic));
    }
}
