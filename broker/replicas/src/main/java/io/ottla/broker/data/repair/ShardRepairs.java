package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWatcher;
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
final class ShardRepairs implements PartitionWatcher {
    private static final long STEP_EVERY_MS = 250;

    /** Each repair reads from a leader, and takes room for a second copy. */
    private static final int REPAIRS_AT_A_TIME = 8;

    private final PartitionTable table;
    private final RepairTools tools;
    private final Map<TopicPartition, TroubledReplica> troubled = new LinkedHashMap<>();
    private Consumer<Partition> onNoRoom;
    private boolean isStepDue;
    private volatile boolean isStopped;
    private volatile List<ReplicaStatus> statuses = List.of();

    ShardRepairs(PartitionTable table, RepairTools tools) {
        this.table = table;
        this.tools = tools;
    }

    void start(ShardTurn turn) {
        onNoRoom = partition ->
                watch(partition, turn).note(new Trouble.Refusing(partition.log().logEndOffset(), turn.steadyMs()));
        table.failures().onDamage(this::watch);
        table.failures()
                .onLackOfRemoteRecords(
                        (partition, now) -> watch(partition, now).note(new Trouble.LackingRemote(now.steadyMs())));
        table.writes()
                .onTooSlow((partition, now) -> watch(partition, now).note(new Trouble.WaitingForDisk(now.steadyMs())));
        tools.follower().onStale(this::copyAnew);
        table.watch(this, turn);
    }

    private boolean copyAnew(Partition partition, ShardTurn turn) {
        boolean canStepAside =
                TroubledReplica.takesReports(tools.service().views().current());
        if (canStepAside) {
            watch(partition, turn)
                    .note(new Trouble.Stale(
                            partition.log().logEndOffset(),
                            partition.leadership().epoch()));
        }
        return canStepAside;
    }

    /** See {@link Repairs#giveUp}. Safe from any thread. */
    void giveUp(TopicPartition name, List<OffsetRange> wanted, Consumer<HoleReport> then) {
        table.shard().sendEvenIfFull(turn -> {
            Partition partition = table.online(name);
            if (partition == null || !partition.leadership().leads()) {
                then.accept(HoleReport.refused("its leader has changed", true));
            } else if (!partition.leadership().replicated()) {
                then.accept(HoleReport.refused(Repairs.ONE_REPLICA, false));
            } else {
                watch(partition, turn).giveUp(wanted, then);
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
        if (troubled.containsKey(partition.name())
                || partition.log().health().isDamaged()
                || !partition.log().health().doubtedGaps().isEmpty()
                || partition.log().cuts().awaitsRepair()) {
            watch(partition, turn).led();
        }
    }

    @Override
    public void gone(TopicPartition name) {
        Optional.ofNullable(troubled.remove(name)).ifPresent(TroubledReplica::close);
    }

    private TroubledReplica watch(Partition partition, ShardTurn turn) {
        stepLater(turn);
        return troubled.computeIfAbsent(partition.name(), name -> new TroubledReplica(partition, tools, turn));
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
                .filter(one -> !isOnline(one) || one.isOver())
                .toList()
                .forEach(one -> gone(one.partition().name()));
        if (!troubled.isEmpty()) {
            stepLater(turn);
        }
        long running =
                troubled.values().stream().filter(TroubledReplica::isRepairing).count();
        for (TroubledReplica one : List.copyOf(troubled.values())) {
            // A step that fails may take a whole data folder offline.
            if (isOnline(one)) {
                running -= one.isRepairing() ? 1 : 0;
                one.step(running < REPAIRS_AT_A_TIME);
                running += one.isRepairing() ? 1 : 0;
            }
        }
        statuses = Stream.concat(
                        tools.news().latestRepairs(), troubled.values().stream().flatMap(one -> one.status().stream()))
                .toList();
    }

    private boolean isOnline(TroubledReplica one) {
        return table.online(one.partition().name()) == one.partition();
    }
}
