package io.ottla.bench.wide;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads the metadata log as an observer, on a thread of its own. It knows the active controller and the partitions'
 * leaders. Records that a controller loses in an election still count.
 */
final class LogWatch implements Runnable, MetadataVisitor {
    private static final int VERSION = 17;
    private static final int OBSERVER_ID = 99;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private record Partition(Uuid topicId, int id) {}

    private final List<Integer> ports;
    private final Map<Partition, Integer> leaders = new HashMap<>();
    private final Map<Integer, Integer> led = new HashMap<>();
    private final Set<Integer> unfenced = new HashSet<>();
    private final Set<Integer> everFenced = new HashSet<>();
    private int lastEpoch;
    private long changedUpTo;
    private volatile long highWatermark;
    private volatile long endOffset;
    private volatile int epoch;
    private volatile int activeIndex;
    private volatile boolean isStopped;

    /** @param ports those of the controllers 1, 2 and 3 */
    LogWatch(List<Integer> ports) {
        this.ports = ports;
    }

    int activePort() {
        return ports.get(activeIndex);
    }

    int epoch() {
        return epoch;
    }

    long lastOffset() {
        return endOffset - 1;
    }

    synchronized int unfencedCount() {
        return unfenced.size();
    }

    synchronized Set<Integer> everFenced() {
        return Set.copyOf(everFenced);
    }

    /** Tells if each partition has a leader other than these brokers, and the last change of a leader is committed. */
    synchronized boolean areAllLedWithout(Set<Integer> brokers) {
        return highWatermark > changedUpTo
                && led.getOrDefault(PartitionRegistration.NO_LEADER, 0) == 0
                && brokers.stream().allMatch(id -> led.getOrDefault(id, 0) == 0);
    }

    void stop() {
        isStopped = true;
    }

    @Override
    public void run() {
        try (ControllerCalls calls = new ControllerCalls()) {
            while (!isStopped) {
                if (!fetch(calls)) {
                    LockSupport.parkNanos(RETRY_NS);
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean fetch(ControllerCalls calls) {
        FetchRequest request = new FetchRequest()
                .replicaState(new FetchRequest.ReplicaState().replicaId(OBSERVER_ID))
                .maxWaitMs(highWatermark < endOffset ? 10 : 500)
                .maxBytes(8 << 20)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(Uuid.METADATA_TOPIC)
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .currentLeaderEpoch(epoch)
                                .lastFetchedEpoch(lastEpoch)
                                .fetchOffset(endOffset)
                                .partitionMaxBytes(8 << 20)))));
        try {
            FetchResponse response =
                    FetchResponse.read(calls.ask(activePort(), ApiKey.FETCH, VERSION, request), VERSION);
            return !response.responses().isEmpty()
                    && take(response.responses().getFirst().partitions().getFirst());
        } catch (IOException e) {
            activeIndex = (activeIndex + 1) % ports.size();
            return false;
        }
    }

    private synchronized boolean take(FetchResponse.PartitionData partition) {
        epoch = Math.max(epoch, partition.currentLeader().leaderEpoch());
        if (partition.errorCode() != ErrorCode.NONE.code()) {
            int leader = partition.currentLeader().leaderId();
            activeIndex = leader > 0 ? leader - 1 : (activeIndex + 1) % ports.size();
            return false;
        }
        if (partition.snapshotId().endOffset() >= 0) {
            throw new IllegalStateException("the controller has deleted the log at offset " + endOffset);
        }
        if (partition.divergingEpoch().epoch() >= 0) {
            endOffset = Math.min(endOffset, partition.divergingEpoch().endOffset());
            lastEpoch = partition.divergingEpoch().epoch();
        } else if (partition.records() instanceof BufferRecords records) {
            MetadataBatches.visit(records.buffer(), this);
        }
        highWatermark = partition.highWatermark();
        return true;
    }

    @Override
    public void record(VersionedRecord record, long offset) {
        if (record.message() instanceof PartitionRecord partition) {
            lead(new Partition(partition.topicId(), partition.partitionId()), partition.leader(), offset);
        } else if (record.message() instanceof PartitionChangeRecord change
                && change.leader() != PartitionRegistration.NO_LEADER_CHANGE) {
            lead(new Partition(change.topicId(), change.partitionId()), change.leader(), offset);
        } else if (record.message() instanceof BrokerRegistrationChangeRecord change && change.fenced() < 0) {
            unfenced.add(change.brokerId());
        } else if (record.message() instanceof BrokerRegistrationChangeRecord change && change.fenced() > 0) {
            unfenced.remove(change.brokerId());
            everFenced.add(change.brokerId());
        }
    }

    private void lead(Partition partition, int leader, long offset) {
        Integer before = leaders.put(partition, leader);
        if (before != null) {
            led.merge(before, -1, Integer::sum);
        }
        led.merge(leader, 1, Integer::sum);
        changedUpTo = offset;
    }

    @Override
    public void control(ControlType type, ByteBuffer value, long offset) {
        // The responses tell of elections.
    }

    @Override
    public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
        endOffset = lastOffset + 1;
        lastEpoch = leaderEpoch;
    }
}
