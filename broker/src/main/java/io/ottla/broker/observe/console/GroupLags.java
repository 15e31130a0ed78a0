package io.ottla.broker.observe.console;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds how far the groups of one coordinator lag behind, in records and in time. The broker's metrics show this. For
 * use by one thread at a time.
 */
public final class GroupLags {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLags.class);

    /** A {@link #read} looks up the lag's age in at most this many partitions. Each look-up fetches a batch. */
    private static final int AGES_OF_ROUND = 100;

    private final int brokerId;
    private final ClusterClient client;
    private final GroupCensus census;

    /**
     * The lag of a group in a topic. It covers the partitions in which the group has committed an offset, and whose
     * leader answers.
     *
     * @param records the number of records from the committed offsets to the ends of the partitions
     * @param ageMs the highest known age of these records; empty if no age is known yet
     */
    public record Lag(String group, String topic, long records, OptionalLong ageMs) {}

    /** @param listener the address of the broker's listener for other brokers */
    public GroupLags(int brokerId, InetSocketAddress listener) {
        this.brokerId = brokerId;
        this.client = new ClusterClient(new ClusterClient.Home(brokerId, listener, new LongAdder()));
        this.census = new GroupCensus(client, AGES_OF_ROUND);
    }

    /**
     * Finds the lag in each topic in which a group has committed offsets. Keeps no connection open.
     *
     * @throws IOException when the broker does not answer
     */
    public List<Lag> read(long nowMs) throws IOException {
        try (client) {
            return find(nowMs);
        }
    }

    private List<Lag> find(long nowMs) throws IOException {
        List<List<ListGroupsResponse.ListedGroup>> groups = census.list(brokerId);
        if (groups.isEmpty()) {
            return List.of();
        }
        List<MetadataResponse.MetadataResponseTopic> topics = client.learnAll().topics();
        Map<Uuid, String> names = new HashMap<>();
        topics.forEach(topic -> names.put(topic.topicId(), topic.name()));
        Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
        for (List<ListGroupsResponse.ListedGroup> portion : groups) {
            List<String> some = portion.stream()
                    .map(ListGroupsResponse.ListedGroup::groupId)
                    .toList();
            committed.putAll(census.committed(brokerId, some, names));
        }
        Map<TopicPartition, Integer> leaders = leaders(topics);
        Map<TopicPartition, Long> ends = ends(leaders, committed.values());
        Map<String, Snapshot.Topic> described = new HashMap<>();
        topics.forEach(topic -> described.put(topic.name(), describe(topic, leaders, ends)));
        census.begin(nowMs);
        List<Lag> lags = new ArrayList<>();
        committed.forEach((group, offsets) -> addTo(lags, group, census.positions(group, offsets, described)));
        return lags;
    }

    private static void addTo(List<Lag> lags, String group, List<Snapshot.Position> positions) {
        Map<String, List<Snapshot.Position>> byTopic = positions.stream()
                .collect(Collectors.groupingBy(
                        position -> position.partition().topic(), TreeMap::new, Collectors.toList()));
        byTopic.forEach((topic, ofTopic) -> Snapshot.Position.lag(ofTopic)
                .ifPresent(records -> lags.add(new Lag(group, topic, records, Snapshot.Position.lagMs(ofTopic)))));
    }

    private static Map<TopicPartition, Integer> leaders(List<MetadataResponse.MetadataResponseTopic> topics) {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        topics.forEach(topic -> topic.partitions()
                .forEach(partition -> leaders.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()), partition.leaderId())));
        return leaders;
    }

    /**
     * Finds the ends of the partitions in which groups have committed offsets. Leaves out those whose leader does not
     * answer.
     */
    private Map<TopicPartition, Long> ends(
            Map<TopicPartition, Integer> leaders, Collection<Map<TopicPartition, Long>> committed) {
        Map<Integer, List<TopicPartition>> wanted = new TreeMap<>();
        committed.stream()
                .flatMap(offsets -> offsets.keySet().stream())
                .distinct()
                .filter(partition -> leaders.getOrDefault(partition, -1) >= 0)
                .forEach(partition -> wanted.computeIfAbsent(leaders.get(partition), unused -> new ArrayList<>())
                        .add(partition));
        Map<TopicPartition, Long> ends = new HashMap<>();
        wanted.forEach((leader, partitions) -> {
            try {
                ends.putAll(client.offsets(Map.of(leader, partitions), ClusterClient.LATEST));
            } catch (IOException e) {
                LOG.debug("Broker {} does not tell where its partitions end", leader, e);
            }
        });
        return ends;
    }

    private static Snapshot.Topic describe(
            MetadataResponse.MetadataResponseTopic topic,
            Map<TopicPartition, Integer> leaders,
            Map<TopicPartition, Long> ends) {
        List<Snapshot.Partition> partitions = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            TopicPartition name = new TopicPartition(topic.name(), index);
            long end = ends.getOrDefault(name, -1L);
            partitions.add(
                    new Snapshot.Partition(index, leaders.getOrDefault(name, -1), List.of(), List.of(), end, 0, 0));
        }
        return new Snapshot.Topic(topic.name(), topic.topicId(), topic.isInternal(), partitions);
    }
}
