package io.ottla.broker.console;

import io.ottla.broker.console.share.Copies;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LeaderLoad;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks the brokers for the facts that most pages of the console show. Rates come from a comparison with earlier
 * answers. Owned by the thread of {@link Watch}.
 */
final class Census implements AutoCloseable {
    /** The reason in {@link Snapshot#unreachable} for a broker that is fenced. */
    private static final String NOT_RUNNING = "not running";

    private static final long SILENCE_MS = 10_000;

    /** The sizes are read less often than the other facts, because each broker must list all its logs. */
    private static final long SIZES_INTERVAL_MS = 10_000;

    /** After a refusal, the sizes are asked for less often. A broker that refuses what the known rights allow logs that. */
    private static final long REFUSED_INTERVAL_MS = 60_000;

    /**
     * One census looks up the age of at most this many records, to tell how far groups are behind in time. Each look-up
     * may read a megabyte.
     */
    private static final int AGES_OF_ROUND = 8;

    /** {@link #renewEnds} leaves out topics with more partitions than this, because it may run every second. */
    private static final int RENEWED_PARTITIONS_MAX = 100;

    /** Estimates of the memory that a snapshot and the rates take, without names. */
    private static final int TOPIC_BYTES = 200;

    private static final int PARTITION_BYTES = 400;

    private final Copies.Copy copy;
    private final ClusterClient client;
    private final GroupCensus groups;
    private final RateWindow<TopicPartition> endOffsets = new RateWindow<>();

    private long sizesAtMs = -SIZES_INTERVAL_MS;
    private Map<TopicPartition, Long> sizes = Map.of();
    private List<Snapshot.Folder> folders = List.of();
    private Snapshot.Sight sight;

    /** The brokers that did not answer lately. They are left alone for a while, since each may cost a timeout. */
    private final Map<Integer, Silence> unreachable = new TreeMap<>();

    private record Silence(String why, long untilMs) {}

    /**
     * @param ledBytes the sizes of the logs that the broker leads
     * @param hasUnlisted true if the broker stores a topic that the metadata lacks
     */
    private record Stored(
            Reply<List<Snapshot.Folder>> folders, Map<TopicPartition, Long> ledBytes, boolean hasUnlisted) {}

    Census(ClusterClient.Home home, Copies.Copy copy) {
        this.copy = copy;
        this.client = new ClusterClient(home);
        this.sight = Snapshot.Sight.atFirst(home);
        this.groups = new GroupCensus(client, AGES_OF_ROUND, copy);
    }

    /** @throws IOException when this console's own broker does not answer */
    Snapshot take(long nowMs) throws IOException {
        unreachable.values().removeIf(silence -> silence.untilMs() <= nowMs);
        MetadataResponse metadata = copy.list(() -> {
            MetadataResponse all = Topics.all(client);
            copy.addTopics(bytesOf(all));
            return all;
        });
        Map<TopicPartition, Long> ends = ends(metadata, nowMs);
        endOffsets.add(nowMs, ends);
        boolean isRefused = !sight.hasCluster() && !sight.equals(Snapshot.Sight.UNKNOWN);
        if (nowMs - sizesAtMs >= (isRefused ? REFUSED_INTERVAL_MS : SIZES_INTERVAL_MS)) {
            sizesAtMs = nowMs;
            readSizes(metadata, nowMs);
        }
        Map<String, Snapshot.Topic> topics = new TreeMap<>();
        for (MetadataResponse.MetadataResponseTopic topic : metadata.topics()) {
            topics.put(topic.name(), topic(topic, ends));
        }
        GroupCensus.Found found = groups.take(nowMs, reachable(metadata), topics);
        List<DescribeClusterResponse.DescribeClusterBroker> brokers = brokers();
        return new Snapshot(
                nowMs,
                metadata.clusterId(),
                brokers.stream()
                        .map(broker ->
                                new Snapshot.Broker(broker.brokerId(), broker.host(), broker.port(), broker.rack()))
                        .toList(),
                topics,
                found.groups(),
                folders,
                reasons(brokers),
                found.missing().isEmpty() ? silentCoordinators(metadata, topics) : found.missing(),
                sight);
    }

    private static long bytesOf(MetadataResponse metadata) {
        return metadata.topics().stream()
                .mapToLong(topic -> TOPIC_BYTES
                        + topic.name().length()
                        + (long) PARTITION_BYTES * topic.partitions().size())
                .sum();
    }

    /** The reason why some coordinators of groups could not be asked; empty if all were. */
    private String silentCoordinators(MetadataResponse metadata, Map<String, Snapshot.Topic> topics) {
        for (MetadataResponse.MetadataResponseBroker broker : metadata.brokers()) {
            if (unreachable.containsKey(broker.nodeId())) {
                return "broker " + broker.nodeId() + " does not respond";
            }
        }
        Snapshot.Topic offsets = topics.get(GroupCoordinatorKind.TOPIC);
        return offsets != null && offsets.partitions().stream().anyMatch(partition -> partition.leader() < 0)
                ? "a partition of " + GroupCoordinatorKind.TOPIC + " has no leader"
                : "";
    }

    /** All registered brokers, by id. The metadata has only those that run. */
    private List<DescribeClusterResponse.DescribeClusterBroker> brokers() throws IOException {
        return Nodes.registered(client, false).value().brokers().stream()
                .sorted(Comparator.comparingInt(DescribeClusterResponse.DescribeClusterBroker::brokerId))
                .toList();
    }

    /**
     * Asks again where the partitions of some topics end.
     *
     * @param names of topics; unknown ones are ignored
     * @return {@code known} itself if nothing has changed
     */
    Snapshot renewEnds(long nowMs, Snapshot known, Collection<String> names) {
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        for (String name : names) {
            Snapshot.Topic topic = known.topics().get(name);
            if (topic == null || topic.partitions().size() > RENEWED_PARTITIONS_MAX) {
                continue;
            }
            for (Snapshot.Partition partition : topic.partitions()) {
                if (partition.leader() >= 0 && !unreachable.containsKey(partition.leader())) {
                    leaders.computeIfAbsent(partition.leader(), unused -> new ArrayList<>())
                            .add(new TopicPartition(name, partition.index()));
                }
            }
        }
        Map<TopicPartition, Long> ends = ends(leaders, nowMs);
        Map<String, Snapshot.Topic> changed = new HashMap<>();
        for (String name : names) {
            Snapshot.Topic topic = known.topics().get(name);
            Snapshot.Topic now = topic == null ? null : topic.withEnds(ends);
            if (now != null && !now.equals(topic)) {
                changed.put(name, now);
            }
        }
        return changed.isEmpty() ? known : known.with(changed);
    }

    private Map<Integer, String> reasons(List<DescribeClusterResponse.DescribeClusterBroker> brokers) {
        Map<Integer, String> reasons = new TreeMap<>();
        brokers.stream()
                .filter(DescribeClusterResponse.DescribeClusterBroker::isFenced)
                .forEach(broker -> reasons.put(broker.brokerId(), NOT_RUNNING));
        unreachable.forEach((broker, silence) -> reasons.put(broker, silence.why()));
        return reasons;
    }

    private Map<TopicPartition, Long> ends(MetadataResponse metadata, long nowMs) {
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        Topics.partitions(metadata).forEach((name, partition) -> {
            if (partition.leaderId() >= 0 && !unreachable.containsKey(partition.leaderId())) {
                leaders.computeIfAbsent(partition.leaderId(), unused -> new ArrayList<>())
                        .add(name);
            }
        });
        return ends(leaders, nowMs);
    }

    private Map<TopicPartition, Long> ends(Map<Integer, List<TopicPartition>> leaders, long nowMs) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        visitEach(
                        leaders.keySet(),
                        nowMs,
                        leader -> PartitionReads.offsetsAt(client, leader, leaders.get(leader), PartitionReads.LATEST))
                .forEach(offsets -> ends.putAll(offsets.found()));
        return ends;
    }

    /** Returns the answers, and notes the brokers that give none. */
    private <R> Collection<R> visitEach(Collection<Integer> brokers, long nowMs, BrokerCalls.Visit<R> visit) {
        BrokerCalls.Round<R> round = client.visitEach(brokers, visit);
        round.failures().forEach((id, e) -> unreachable.put(id, new Silence(e.getMessage(), nowMs + SILENCE_MS)));
        return round.answers().values();
    }

    private List<Integer> reachable(MetadataResponse metadata) {
        return metadata.brokers().stream()
                .map(MetadataResponse.MetadataResponseBroker::nodeId)
                .filter(id -> !unreachable.containsKey(id))
                .toList();
    }

    private void readSizes(MetadataResponse metadata, long nowMs) {
        var partitions = Topics.partitions(metadata);
        Set<String> listed = metadata.topics().stream()
                .map(MetadataResponse.MetadataResponseTopic::name)
                .collect(Collectors.toSet());
        Map<TopicPartition, Long> newSizes = new HashMap<>();
        List<Snapshot.Folder> newFolders = new ArrayList<>();
        boolean hasUnlisted = false;
        for (Stored stored : visitEach(reachable(metadata), nowMs, broker -> storedAt(broker, partitions, listed))) {
            learnSight(stored.folders());
            newFolders.addAll(stored.folders().value());
            newSizes.putAll(stored.ledBytes());
            hasUnlisted |= stored.hasUnlisted();
        }
        // A user who may describe the cluster is told of all logs, but only of the topics that this user may describe.
        if (sight.equals(Snapshot.Sight.WHOLE_CLUSTER) && hasUnlisted) {
            sight = Snapshot.Sight.SOME_TOPICS;
        }
        sizes = newSizes;
        folders = List.copyOf(newFolders);
    }

    /** Keeps little of a broker's answer, since all brokers together list each replica of the cluster. */
    private Stored storedAt(
            int broker, Map<TopicPartition, MetadataResponse.MetadataResponsePartition> partitions, Set<String> listed)
            throws IOException {
        var reply = Nodes.foldersWithLoad(client, broker);
        Map<TopicPartition, Long> ledBytes = new HashMap<>();
        Nodes.logs(reply.value()).forEach(log -> {
            var known = partitions.get(log.partition());
            if (!log.isFuture() && known != null && known.leaderId() == broker) {
                ledBytes.put(log.partition(), log.bytes());
            }
        });
        return new Stored(
                reply.with(
                        reply.value().stream().map(dir -> folder(broker, dir)).toList()),
                ledBytes,
                reply.value().stream()
                        .flatMap(dir -> dir.topics().stream())
                        .filter(topic -> !topic.partitions().isEmpty())
                        .anyMatch(topic -> !listed.contains(topic.name())));
    }

    /** All brokers have the same access control lists. So one answer tells what all of them would say. */
    private void learnSight(Reply<?> reply) {
        if (reply.isForbidden()) {
            sight = new Snapshot.Sight(false, false, reply.reason());
        } else if (reply.isOk()) {
            sight = client.home().visitor().isPresent() ? Snapshot.Sight.WHOLE_CLUSTER : Snapshot.Sight.ALL;
        }
    }

    private static Snapshot.Folder folder(int broker, DescribeLogDirsResponse.DescribeLogDirsResult dir) {
        String error = dir.errorCode() == ErrorCode.NONE.code()
                ? null
                : ErrorCode.forCode(dir.errorCode()).text();
        return new Snapshot.Folder(
                broker,
                dir.logDir(),
                dir.totalBytes(),
                dir.usableBytes(),
                error,
                dir.isCordoned(),
                LeaderLoad.surplusIn(dir).orElse(0));
    }

    private Snapshot.Topic topic(MetadataResponse.MetadataResponseTopic topic, Map<TopicPartition, Long> ends) {
        List<Snapshot.Partition> partitions = new ArrayList<>();
        for (MetadataResponse.MetadataResponsePartition partition : topic.partitions()) {
            TopicPartition key = new TopicPartition(topic.name(), partition.partitionIndex());
            partitions.add(new Snapshot.Partition(
                    partition.partitionIndex(),
                    partition.leaderId(),
                    List.copyOf(partition.replicaNodes()),
                    List.copyOf(partition.isrNodes()),
                    ends.getOrDefault(key, -1L),
                    // A topic that was created again begins at offset 0, which would give a negative rate.
                    Math.max(0, endOffsets.perSecond(key)),
                    sizes.getOrDefault(key, sight.hasCluster() ? 0L : -1L)));
        }
        partitions.sort((one, other) -> Integer.compare(one.index(), other.index()));
        return new Snapshot.Topic(topic.name(), topic.topicId(), topic.isInternal(), List.copyOf(partitions));
    }

    @Override
    public void close() {
        groups.close();
        client.close();
    }
}
