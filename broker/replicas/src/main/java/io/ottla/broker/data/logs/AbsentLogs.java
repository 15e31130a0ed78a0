package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.ImageListener;
import io.ottla.controller.decide.election.AbsentLog;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDirs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes an {@link AbsentLog} for each follower whose broker has left, and flushes the leader's log up to there. After a
 * power failure, the partition then need not wait for that broker. Owned by the {@link KeeperThread}.
 *
 * <p>No step waits for a note. If one is missing, an election merely waits for the absent broker.
 */
public final class AbsentLogs implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(AbsentLogs.class);

    /** Changes of the metadata are collected this long, so that they share one write. Also the pause before a retry. */
    private static final long DELAY_MS = 500;

    private final Partitions partitions;
    private final ClusterViews views;
    private final KeeperThread keeper;
    private final AbsentLogsFile file;
    private boolean isDue;
    private boolean isStored = true;

    // Other threads use these. A map is never changed once it is here.
    private volatile Map<Replica, AbsentLog> notes = Map.of();
    private volatile boolean isStopped;

    record Replica(PartitionId partition, int brokerId) {}

    /** @param others the other replicas that may lead next */
    private record Wanted(TopicPartition name, Replica replica, int leaderEpoch, ReplicaList others) {}

    AbsentLogs(Partitions partitions, ClusterViews views, KeeperThread keeper, LogDirs dirs) {
        this.partitions = partitions;
        this.views = views;
        this.keeper = keeper;
        this.file = new AbsentLogsFile(dirs);
        keeper.execute(() -> notes = file.read());
    }

    /** The note about a replica, if it still holds. Any thread may ask. */
    public Optional<AbsentLog> of(PartitionId partition, int brokerId, ClusterImage image) {
        return Optional.ofNullable(notes.get(new Replica(partition, brokerId)))
                .filter(note -> note.holdsFor(image.nodes().broker(brokerId)));
    }

    /** Ends all writing. Any thread may call this. */
    public void stop() {
        isStopped = true;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (!delta.isEmpty()
                && (!notes.isEmpty() || after.nodes().allBrokers().stream().anyMatch(BrokerRegistration::hasLeft))) {
            keeper.execute(this::lookLater);
        }
    }

    private void lookLater() {
        if (!isDue && !isStopped) {
            isDue = true;
            keeper.later(DELAY_MS, this::look);
        }
    }

    private void look() {
        isDue = false;
        ClusterView view = views.current();
        // Before the registration, the metadata may be older than the notes.
        if (!view.isRegistered()) {
            return;
        }
        List<Wanted> wanted = new ArrayList<>();
        view.image().topics().all().forEach(topic -> addWanted(topic, view, wanted));
        new PartitionQuery<Wanted, Optional<OffsetAndEpoch>>(
                        partitions, Wanted::name, this::flushedEnd, error -> Optional.empty())
                .start(
                        wanted,
                        ends -> keeper.execute(() -> store(wanted, ends, view.image())),
                        failure -> LOG.error("Could not note the logs of absent brokers", failure));
    }

    private void addWanted(TopicImage topic, ClusterView view, List<Wanted> wanted) {
        topic.partitions().forEach((index, state) -> {
            if (state.leader() != view.nodeId()) {
                return;
            }
            PartitionId id = new PartitionId(topic.id(), index);
            ReplicaList electable = state.isr().union(state.elr()).without(view.nodeId());
            for (int absent :
                    state.replicas().filter(view.image().nodes()::hasLeft).toList()) {
                if (of(id, absent, view.image())
                        .filter(note -> note.end().epoch() == state.leaderEpoch())
                        .isEmpty()) {
                    wanted.add(new Wanted(
                            new TopicPartition(topic.name(), index),
                            new Replica(id, absent),
                            state.leaderEpoch(),
                            electable.without(absent)));
                }
            }
        });
    }

    /** Starts a flush, and returns its end. Called on the partition's shard. */
    private Optional<OffsetAndEpoch> flushedEnd(Partition partition, Wanted wanted, ShardTurn turn) {
        if (!partition.isOf(wanted.replica().partition().topicId())
                || partition.leadership().epoch() != wanted.leaderEpoch()
                || !ReplicatedPartitions.isFollowedBy(partition, wanted.others())) {
            return Optional.empty();
        }
        long endOffset = partition.log().logEndOffset();
        if (!partition.log().flushes().demand(endOffset)) {
            partitions.tableOf(partition.name()).touch(partition, turn);
        }
        return Optional.of(new OffsetAndEpoch(endOffset, wanted.leaderEpoch()));
    }

    private void store(List<Wanted> wanted, List<Optional<OffsetAndEpoch>> ends, ClusterImage asked) {
        Map<Replica, AbsentLog> next = new LinkedHashMap<>(notes);
        for (int i = 0; i < wanted.size(); i++) {
            Replica replica = wanted.get(i).replica();
            BrokerRegistration absent = asked.nodes().broker(replica.brokerId());
            ends.get(i).ifPresent(end -> next.put(replica, new AbsentLog(absent.epoch(), absent.departures(), end)));
        }
        ClusterImage image = views.current().image();
        next.entrySet().removeIf(note -> !isNeeded(note.getKey(), note.getValue(), image));
        isStored &= next.equals(notes);
        notes = next;
        if (!isStored && !isStopped) {
            isStored = file.write(next);
        }
        if (!isStored || ends.contains(Optional.empty())) {
            lookLater();
        }
    }

    private boolean isNeeded(Replica replica, AbsentLog note, ClusterImage image) {
        PartitionRegistration state = replica.partition().in(image.topics());
        return views.current().hosts(state) && note.holdsFor(image.nodes().broker(replica.brokerId()));
    }
}
