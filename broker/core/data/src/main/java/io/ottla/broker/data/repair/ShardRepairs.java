package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.follow.StuckFollowers;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.FolderPaces;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the replicas of a shard that are in trouble, and steps them at intervals. While there are none, no timer runs.
 * Owned by the shard.
 */
final class ShardRepairs implements PartitionWatcher, StuckFollowers {
    private static final long STEP_EVERY_MS = 250;

    private final PartitionService service;
    private final PartitionTable table;
    private final PartitionFailures failures;
    private final FolderPaces paces;
    private final ColdReadGate coldReads;
    private final ShardFollower follower;
    private final RangeReads reads;
    private final RepairNews news;
    private final Map<TopicPartition, TroubledReplica> troubled = new LinkedHashMap<>();
    private Consumer<Partition> onNoRoom;
    private boolean isStepDue;
    private volatile boolean isStopped;
    private volatile List<ReplicaStatus> statuses = List.of();

    ShardRepairs(
            PartitionService service, ShardWiring wiring, ShardFollower follower, RangeReads reads, RepairNews news) {
        this.service = service;
        this.table = wiring.table();
        this.failures = wiring.failures();
        this.paces = wiring.paces();
        this.coldReads = wiring.coldReads();
        this.follower = follower;
        this.reads = reads;
        this.news = news;
    }

    void start(ShardTurn turn) {
        onNoRoom = partition ->
                watch(partition, turn).machine().refused(partition.log().logEndOffset(), turn.steadyMs());
        failures.onDamage(this::watch);
        failures.onLackOfRemoteRecords(
                (partition, mayLead, now) -> watch(partition, now).machine().lackedRemote(mayLead, now.steadyMs()));
        paces.onTooSlow((partition, now) -> watch(partition, now).machine().crawled(now.steadyMs()));
        coldReads.skipBy((partition, damage, offset) -> {
            TroubledReplica one = troubled.get(partition.name());
            return one != null && one.maySkip(damage, offset);
        });
        follower.reportTo(this);
        table.watch(this, turn);
    }

    @Override
    public void stale(Partition partition, ShardTurn turn) {
        watch(partition, turn).stale();
    }

    @Override
    public void beganRebuild(Partition partition, ShardTurn turn) {
        if (partition.isOnline()) {
            watch(partition, turn);
        }
    }

    @Override
    public void damagedTail(Partition partition, long offset, ShardTurn turn) {
        watch(partition, turn)
                .machine()
                .stuckAtTail(offset, partition.leadership().epoch());
    }

    /** See {@link Repairs#giveUp}. Safe from any thread. */
    void giveUp(TopicPartition name, List<OffsetRange> wanted, Consumer<HoleReport> then) {
        table.shard().sendEvenIfFull(turn -> {
            Partition partition = table.online(name);
            Optional<Peers> peers = Optional.ofNullable(partition)
                    .filter(found -> found.leadership().leads())
                    .flatMap(leader -> Peers.of(service.views(), leader))
                    .filter(found -> found.known().leader() == found.view().nodeId());
            if (peers.isEmpty()) {
                then.accept(HoleReport.refused("its leader has changed", true));
            } else {
                watch(partition, turn).giveUp(wanted, peers.get(), then);
            }
        });
    }

    /** Safe from any thread. */
    void stop() {
        isStopped = true;
        table.shard().sendEvenIfFull(turn -> troubled.values().forEach(TroubledReplica::close));
    }

    /** Safe from any thread. */
    List<ReplicaStatus> statuses() {
        return statuses;
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        partition.onNoRoom(onNoRoom);
        if (TroubledReplica.flawOf(partition.log()) != Situation.Flaw.NONE) {
            watch(partition, turn);
        }
    }

    @Override
    public void gone(TopicPartition name) {
        Optional.ofNullable(troubled.remove(name)).ifPresent(TroubledReplica::close);
    }

    private TroubledReplica watch(Partition partition, ShardTurn turn) {
        stepLater(turn);
        Optional.ofNullable(troubled.get(partition.name()))
                .filter(TroubledReplica::isOver)
                .ifPresent(one -> gone(partition.name()));
        return troubled.computeIfAbsent(
                partition.name(), name -> new TroubledReplica(partition, service, follower, reads, news, turn));
    }

    private void stepLater(ShardTurn turn) {
        if (!isStepDue) {
            isStepDue = true;
            turn.timers().at(turn.nowMs() + STEP_EVERY_MS, nowMs -> stepAll(turn));
        }
    }

    private void stepAll(ShardTurn turn) {
        isStepDue = false;
        if (isStopped) {
            return;
        }
        troubled.values().stream()
                .filter(one -> !one.partition().isOnline() || one.isOver())
                .toList()
                .forEach(one -> gone(one.partition().name()));
        if (!troubled.isEmpty()) {
            stepLater(turn);
        }
        List.copyOf(troubled.values()).forEach(TroubledReplica::step);
        statuses = Stream.concat(
                        news.latestRepairs(), troubled.values().stream().flatMap(one -> one.status().stream()))
                .toList();
    }
}
