package io.ottla.broker.coordinator.guard;

import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.TransactionEnd;
import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionAppends;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.TransactionMarker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the markers that end transactions, to partitions led by this broker. In {@code __consumer_offsets}, the group
 * coordinators write the markers. They also commit or drop the pending offsets. May be called from any thread.
 */
public final class Markers implements MarkerWriter {
    /** A marker is a write to a file, which may have to be opened first. */
    private static final int MARKERS_IN_A_STEP = 100;

    private final Partitions partitions;
    private final Coordinators<?, ?, ?> groups;
    private final LostMarkers lostMarkers;

    public Markers(Partitions partitions, Coordinators<?, ?, ?> groups, LostMarkers lostMarkers) {
        this.partitions = partitions;
        this.groups = groups;
        this.lostMarkers = lostMarkers;
    }

    @Override
    public void write(Marker marker, Collection<TopicPartition> targets, Answer answer) {
        TransactionEnd end = new TransactionEnd(
                marker.producerId(),
                marker.producerEpoch(),
                new TransactionMarker(marker.committed(), marker.coordinatorEpoch()),
                marker.transactionVersion());
        Map<Shard, List<TopicPartition>> byShard = new LinkedHashMap<>();
        for (TopicPartition target : targets) {
            byShard.computeIfAbsent(partitions.ownerOf(target), any -> new ArrayList<>())
                    .add(target);
        }
        byShard.forEach((shard, ofShard) -> send(shard, new OnShard(shard, ofShard, end, answer)));
    }

    private static void send(Shard shard, OnShard message) {
        try {
            shard.send(message);
        } catch (ShardOverloadedException overloaded) {
            message.failed(overloaded);
        }
    }

    /**
     * Lets a group coordinator write a marker. Transaction coordinators expect the errors of a partition's leader, such
     * as {@code NOT_LEADER_OR_FOLLOWER}. A group coordinator has other errors, which {@link #told} translates.
     */
    private void writeToCoordinator(TopicPartition target, TransactionEnd end, Answer answer) {
        groups.endTransaction(target.partition(), end, error -> answer.written(target, told(error)));
    }

    private static ErrorCode told(ErrorCode ofCoordinator) {
        return switch (ofCoordinator) {
            case COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR ->
                ErrorCode.NOT_LEADER_OR_FOLLOWER;
            default -> ofCoordinator;
        };
    }

    /** Writes the markers for the partitions of one shard, in steps. The shard does its other work between them. */
    private final class OnShard implements ShardMessage {
        private final Shard shard;
        private final PartitionTable table;
        private final PartitionAppends appends;
        private final List<TopicPartition> targets;
        private final TransactionEnd end;
        private final Answer answer;
        private final Set<TopicPartition> answered = new HashSet<>();
        private int nextIndex;

        private OnShard(Shard shard, List<TopicPartition> targets, TransactionEnd end, Answer answer) {
            this.shard = shard;
            ShardWiring wiring = partitions.wiringOf(shard);
            this.table = wiring.table();
            this.appends = wiring.appends();
            this.targets = targets;
            this.end = end;
            this.answer = answer;
        }

        @Override
        public void deliver(ShardTurn turn) {
            int endIndex = Math.min(targets.size(), nextIndex + MARKERS_IN_A_STEP);
            for (TopicPartition target : targets.subList(nextIndex, endIndex)) {
                if (followsLostMarker(target, turn)) {
                    tell(target, ErrorCode.NOT_LEADER_OR_FOLLOWER);
                } else if (target.topic().equals(groups.topic())) {
                    writeToCoordinator(target, end, this::tell);
                } else {
                    writeToLog(target, turn);
                }
            }
            nextIndex = endIndex;
            if (nextIndex < targets.size()) {
                // The writes take place at the end of the burst, so the next step must not join this burst.
                turn.atEndOfBurst(ended -> shard.sendEvenIfFull(this));
            }
        }

        /** The marker's epoch is one higher than that of its transaction. */
        private boolean followsLostMarker(TopicPartition target, ShardTurn turn) {
            Partition partition = table.online(target);
            return partition != null
                    && TransactionVersion.hasEpochPerTransaction(end.transactionVersion())
                    && lostMarkers.holdBack(partition, end.producerId(), end.producerEpoch() - 1, turn);
        }

        /**
         * Answers with an error if a log is still being opened. The transaction coordinator then repeats its request.
         * If all these requests waited for the log, each would write the same marker.
         */
        private void writeToLog(TopicPartition target, ShardTurn turn) {
            table.findOpen(target, new PartitionReceiver() {
                @Override
                public void found(Partition partition) {
                    append(partition, turn);
                }

                @Override
                public void missing(ErrorCode error) {
                    tell(target, error);
                }
            });
        }

        private void append(Partition partition, ShardTurn turn) {
            appends.appendMarker(
                    partition,
                    end.batch(turn.nowMs()),
                    end.transactionVersion(),
                    turn,
                    reply -> tell(partition.name(), errorOf(reply)));
        }

        private static ErrorCode errorOf(AppendReply reply) {
            return switch (reply) {
                case AppendReply.Acknowledged acknowledged -> ErrorCode.NONE;
                case AppendReply.Refused refused -> refused.error();
            };
        }

        private void tell(TopicPartition target, ErrorCode error) {
            if (answered.add(target)) {
                answer.written(target, error);
            }
        }

        /**
         * The markers may have been written or not. The coordinator repeats its request, and a second marker does no
         * harm.
         */
        @Override
        public void failed(Throwable cause) {
            targets.forEach(target -> tell(target, ErrorCode.NOT_LEADER_OR_FOLLOWER));
        }
    }
}
