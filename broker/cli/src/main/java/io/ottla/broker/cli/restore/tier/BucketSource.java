package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.restore.Restore;
import io.ottla.broker.cli.restore.Source;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.status.lag.Position;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.storage.remote.SavedState;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bucket of tiered storage, as the source of a restore. */
final class BucketSource implements Source {
    private final Bucket bucket;
    private final TargetCluster cluster;
    private final Job job;
    private final Map<String, Uuid> ids;
    private final Set<String> accepted;
    private final Map<String, StoredTopic> chosen = new LinkedHashMap<>();
    private final List<StoredTopic> filled = new ArrayList<>();

    /** Most groups of a partition were saved in the same epoch. */
    private final Map<Epoch, Long> endOffsets = new HashMap<>();

    /** Read with the inventory. */
    private List<SavedOffset> offsets = List.of();

    private record Epoch(RemotePartition partition, int leaderEpoch) {}

    /**
     * @param ids of all topics in the bucket
     * @param accepted the gaps that do not stop the restore
     */
    BucketSource(Bucket bucket, TargetCluster cluster, Job job, Map<String, Uuid> ids, Set<String> accepted) {
        this.bucket = bucket;
        this.cluster = cluster;
        this.job = job;
        this.ids = ids;
        this.accepted = accepted;
    }

    static GroupOffsets.Offset offsetOf(SavedOffset saved) {
        RemotePartition place = saved.partition();
        var name = new TopicPartition(place.topic(), place.partition());
        return new GroupOffsets.Offset(name, place.topicId(), saved.nextOffset(), saved.metadata());
    }

    /** Adds a topic that the restore has planned or resumed. */
    void add(StoredTopic topic) {
        chosen.put(topic.name(), topic);
    }

    /** The added topics, by name. */
    Map<String, StoredTopic> chosen() {
        return Collections.unmodifiableMap(chosen);
    }

    /** The topics whose partitions are ready so far. */
    List<StoredTopic> filled() {
        return List.copyOf(filled);
    }

    @Override
    public TargetStock takeInventory(List<Target> begun) throws IOException, InterruptedException {
        List<StoredTopic> topics = List.copyOf(chosen.values());
        if (topics.stream().anyMatch(StoredTopic::isTiered)) {
            offsets = new SavedState(bucket)
                    .offsets(reason -> job.problem(reason + ", so the offsets of its groups are not restored"));
        }
        var comparison = new BucketStock(topics, ids, byGroup(offsets.stream()));
        TargetStock inventory = cluster.patiently(
                () -> comparison.take(cluster.calls(), job.clock().nowMs()));
        if (inventory.needsSchemas(accepted) && !usesSchemas()) {
            inventory.doWithoutSchemas();
        }
        return inventory;
    }

    private boolean usesSchemas() throws IOException {
        for (StoredTopic topic : chosen.values()) {
            if (topic.showsSchemas(bucket)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Target> fill(List<Target> targets) throws IOException, InterruptedException {
        List<Target> complete = new ArrayList<>();
        for (Target target : targets) {
            StoredTopic topic = chosen.get(target.name());
            Restore.attempt(job, "the topic " + topic.name(), () -> {
                for (StoredPartition partition : topic.partitions()) {
                    new PartitionRestore(cluster, job).complete(partition);
                }
                filled.add(topic);
                complete.add(target);
            });
        }
        return complete;
    }

    @Override
    public List<Group> groups(List<Target> targets) throws IOException, InterruptedException {
        Set<RemotePartition> partitions = targets.stream()
                .flatMap(target -> chosen.get(target.name()).partitions().stream())
                .map(StoredPartition::name)
                .collect(Collectors.toSet());
        var due = byGroup(offsets.stream()
                .filter(offset -> partitions.contains(offset.partition()))
                .sorted(Comparator.comparing(offset -> offset.group().id())));
        if (due.isEmpty() && !partitions.isEmpty()) {
            job.say("The bucket has no offsets of groups for these topics.");
        }
        List<Group> groups = new ArrayList<>();
        for (var entry : due.entrySet()) {
            SavedOffset.Group group = entry.getKey();
            Restore.attempt(
                    job,
                    "the group " + Words.name(group.id()),
                    () -> groups.add(new Group(group.id(), group.isShare(), positionsOf(entry.getValue()), Map.of())));
        }
        return groups;
    }

    private List<Position> positionsOf(List<SavedOffset> saved) throws IOException, InterruptedException {
        List<Position> positions = new ArrayList<>();
        for (SavedOffset offset : saved) {
            positions.add(new Position(offsetOf(offset), endOf(new Epoch(offset.partition(), offset.leaderEpoch()))));
        }
        return positions;
    }

    /** The log's present end would let a group skip the records that were written since the restore began. */
    private long endOf(Epoch epoch) throws IOException, InterruptedException {
        if (!endOffsets.containsKey(epoch)) {
            endOffsets.put(
                    epoch,
                    cluster.patiently(() -> cluster.leaderOf(epoch.partition()).endOf(epoch.leaderEpoch())));
        }
        return endOffsets.get(epoch);
    }

    private static Map<SavedOffset.Group, List<SavedOffset>> byGroup(Stream<SavedOffset> offsets) {
        return offsets.collect(Collectors.groupingBy(SavedOffset::group, LinkedHashMap::new, Collectors.toList()));
    }
}
