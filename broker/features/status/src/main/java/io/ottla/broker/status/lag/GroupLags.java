package io.ottla.broker.status.lag;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds how far the groups of this broker lag behind, in records and in time. The broker's metrics show this. For
 * use by one thread at a time.
 */
public final class GroupLags {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLags.class);

    /** A {@link #read} looks up the lag's age in at most this many partitions. Each look-up fetches a batch. */
    private static final int AGES_OF_ROUND = 100;

    /** The longest wait for a shard or another broker. A leader that does not answer is waited for once in a reading. */
    public static final int ANSWER_TIMEOUT_MS = 5_000;

    private final ClusterViews views;
    private final OwnGroups groups;
    private final PartitionLeaders own;
    private final PartitionLeaders others;
    private final LagAges ages;
    private final RefusedTopics refused = new RefusedTopics();

    /** The leaders that have not answered in this reading. */
    private final Set<Integer> silent = new HashSet<>();

    @FunctionalInterface
    private interface Question {
        PartitionReads.Offsets ask(PartitionLeaders leaders, int leader, List<TopicPartition> partitions)
                throws IOException;
    }

    /**
     * The lag of a group in a topic. It covers the partitions in which the group has committed an offset, and whose
     * leader answers. The lag of a share group is its backlog: the records that are not done.
     *
     * @param records the number of records from the committed offsets to the ends of the partitions
     * @param ageMs the highest known age of these records; empty if no age is known yet
     */
    public record Lag(String group, String topic, long records, OptionalLong ageMs) {}

    /** @param byTopic the lag in records. It is empty for a topic if it is unknown in any of the group's partitions */
    public record Records(Groups.Listed group, Map<String, OptionalLong> byTopic) {}

    /** @param brokers reaches the leaders of the partitions that this broker does not lead */
    public GroupLags(
            Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators,
            Supplier<ShareStates> shareStates,
            PartitionService service,
            BrokerCalls brokers) {
        this.views = service.views();
        this.groups = new OwnGroups(coordinators, shareStates);
        this.own = new OwnPartitions(service.partitions());
        this.others = new AskedLeaders(brokers);
        this.ages = new LagAges((source, offset) -> at(source.leader()).header(source, offset), AGES_OF_ROUND);
    }

    private PartitionLeaders at(int leader) {
        return leader == views.current().nodeId() ? own : others;
    }

    /**
     * Finds the lag in each topic in which a group has committed offsets.
     *
     * @throws IOException when the coordinators do not answer
     */
    public List<Lag> read(long nowMs) throws IOException {
        List<Groups.Listed> listed = groups.all();
        Map<String, Map<TopicPartition, Progress>> committed = begin(nowMs, listed);
        addUncommitted(listed, committed);
        Map<TopicPartition, LedPartition> sources = sourcesOf(committed);
        Map<TopicPartition, Long> ends = offsets(sources.values(), PartitionLeaders::ends);
        ages.begin(nowMs);
        List<Lag> lags = new ArrayList<>();
        committed.forEach((group, offsets) -> {
            List<Position> positions = offsets.keySet().stream()
                    .filter(sources::containsKey)
                    .map(name -> ages.position(
                            group,
                            sources.get(name),
                            offsets.get(name).offset(),
                            offsets.get(name).endOfLag(ends.getOrDefault(name, -1L))))
                    .toList();
            addTo(lags, group, positions);
        });
        return lags;
    }

    /**
     * Finds the lags of some groups in records alone, and so reads no batch.
     *
     * @param choice picks from all groups of this broker. The result has its order
     * @throws IOException when the coordinators do not answer
     */
    public List<Records> readRecords(long nowMs, UnaryOperator<List<Groups.Listed>> choice) throws IOException {
        List<Groups.Listed> chosen = choice.apply(groups.all());
        Map<String, Map<TopicPartition, Progress>> committed = begin(nowMs, chosen);
        Map<TopicPartition, LedPartition> sources = sourcesOf(committed);
        Map<TopicPartition, Long> ends = offsets(sources.values(), PartitionLeaders::ends);
        List<Records> found = new ArrayList<>();
        for (Groups.Listed group : chosen) {
            Map<String, OptionalLong> byTopic = new TreeMap<>();
            committed.getOrDefault(group.id(), Map.of()).forEach((name, progress) -> {
                if (sources.containsKey(name)) {
                    byTopic.merge(name.topic(), progress.lag(ends.getOrDefault(name, -1L)), GroupLags::sum);
                }
            });
            if (!byTopic.isEmpty()) {
                found.add(new Records(group, byTopic));
            }
        }
        return found;
    }

    /** A running group's lag is unknown in a partition with records and without a commit. So its topic's is not 0. */
    private void addUncommitted(List<Groups.Listed> listed, Map<String, Map<TopicPartition, Progress>> committed) {
        TopicsImage topics = views.current().image().topics();
        Map<String, List<TopicPartition>> lacking = new HashMap<>();
        for (Groups.Listed group : listed) {
            Set<TopicPartition> known =
                    committed.getOrDefault(group.id(), Map.of()).keySet();
            if (!group.isEmpty() && !group.isShare()) {
                lacking.put(
                        group.id(),
                        known.stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .flatMap(name -> Stream.ofNullable(topics.topic(name)))
                                .flatMap(topic -> topic.partitions().keySet().stream()
                                        .map(index -> new TopicPartition(topic.name(), index)))
                                .filter(name -> !known.contains(name))
                                .toList());
            }
        }
        var sources = sources(lacking.values().stream().flatMap(List::stream).collect(Collectors.toSet()))
                .values();
        Map<TopicPartition, Long> starts = offsets(sources, PartitionLeaders::starts);
        Map<TopicPartition, Long> ends = offsets(sources, PartitionLeaders::ends);
        lacking.forEach((group, names) -> names.stream()
                .filter(name -> ends.getOrDefault(name, Long.MAX_VALUE) > starts.getOrDefault(name, 0L))
                .forEach(name -> committed.get(group).put(name, Progress.UNKNOWN)));
    }

    private static OptionalLong sum(OptionalLong first, OptionalLong second) {
        return first.isPresent() && second.isPresent()
                ? OptionalLong.of(first.getAsLong() + second.getAsLong())
                : OptionalLong.empty();
    }

    /** Begins a reading with the committed offsets of these groups. */
    private Map<String, Map<TopicPartition, Progress>> begin(long nowMs, List<Groups.Listed> listed)
            throws IOException {
        refused.begin(nowMs);
        silent.clear();
        return groups.progress(
                listed,
                views.current().image().topics(),
                names -> offsets(sources(names).values(), PartitionLeaders::starts));
    }

    private Map<TopicPartition, LedPartition> sourcesOf(Map<String, Map<TopicPartition, Progress>> committed) {
        return sources(committed.values().stream()
                .flatMap(offsets -> offsets.keySet().stream())
                .collect(Collectors.toSet()));
    }

    /** Finds the newest point of the backups. Only the coordinator of their group knows it. */
    public Optional<BackupMark> backup() throws IOException {
        return groups.backup();
    }

    private static void addTo(List<Lag> lags, String group, List<Position> positions) {
        Map<String, List<Position>> byTopic = positions.stream()
                .collect(Collectors.groupingBy(
                        position -> position.partition().topic(), TreeMap::new, Collectors.toList()));
        byTopic.forEach((topic, ofTopic) -> Position.lag(ofTopic)
                .ifPresent(records -> lags.add(new Lag(group, topic, records, Position.lagMs(ofTopic)))));
    }

    /** The partitions with these names, as far as they still exist. */
    private Map<TopicPartition, LedPartition> sources(Set<TopicPartition> names) {
        TopicsImage topics = views.current().image().topics();
        Map<TopicPartition, LedPartition> sources = new HashMap<>();
        for (TopicPartition name : names) {
            PartitionRegistration registered = topics.partition(name.topic(), name.partition());
            if (registered != null) {
                sources.put(name, new LedPartition(topics.topic(name.topic()).id(), name, registered.leader()));
            }
        }
        return sources;
    }

    /** Finds the starts or the ends of partitions. Leaves out those whose leader does not answer. */
    private Map<TopicPartition, Long> offsets(Collection<LedPartition> sources, Question question) {
        Map<Integer, List<TopicPartition>> wanted = sources.stream()
                .filter(source -> source.leader() >= 0 && !silent.contains(source.leader()))
                .filter(source -> at(source.leader()) == own
                        || !refused.contains(source.partition().topic()))
                .collect(Collectors.groupingBy(
                        LedPartition::leader, Collectors.mapping(LedPartition::partition, Collectors.toList())));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        wanted.forEach((leader, partitions) -> {
            try {
                PartitionReads.Offsets answer = question.ask(at(leader), leader, partitions);
                offsets.putAll(answer.found());
                answer.refusedTopics().forEach(refused::add);
            } catch (IOException e) {
                silent.add(leader);
                LOG.debug("Broker {} does not tell the offsets of its partitions", leader, e);
            }
        });
        return offsets;
    }
}
