package io.ottla.broker.data.share.session;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.storage.budget.HeapBytes;
import io.ottla.storage.budget.Stake;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/** The session of one member. Owned by the shard of its {@link ShareSessions}; any thread may read its ids and {@link #isOpen}. */
public final class ShareSession {
    /** The epoch of the request that opens a session. */
    public static final int FIRST_EPOCH = 0;

    /** The epoch of the request that ends a session. */
    public static final int FINAL_EPOCH = -1;

    /** Without its ids and partitions. */
    private static final int EMPTY_BYTES = 450;

    private static final int PARTITION_BYTES = 100;
    /** The hash table keeps its size when partitions are forgotten. */
    private static final int SLOT_BYTES = 8;

    private final String groupId;
    private final String memberId;
    private final ConnectionInfo connection;
    private final LinkedHashSet<ReplicaId> partitions = new LinkedHashSet<>();
    private int nextEpoch = 1;
    private int peakSize;
    /** The heap that {@link ShareSessions} has counted for this session. */
    private long countedBytes;

    private final Stake stake = new Stake(0);

    private volatile boolean isOpen = true;

    ShareSession(String groupId, String memberId, ConnectionInfo connection) {
        this.groupId = groupId;
        this.memberId = memberId;
        this.connection = connection;
    }

    public String groupId() {
        return groupId;
    }

    public String memberId() {
        return memberId;
    }

    Stake stake() {
        return stake;
    }

    ConnectionInfo connection() {
        return connection;
    }

    /**
     * Tells if the member may acquire records. A session closes before the shards are told to release its records. So
     * a shard that finds it open will also release what it acquires now.
     */
    public boolean isOpen() {
        return isOpen;
    }

    void close() {
        isOpen = false;
    }

    /** Counts a request. Returns false if it does not have the next epoch. */
    public boolean advance(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return true;
    }

    /** Returns false if the session has the partition already. */
    public boolean add(ReplicaId partition) {
        boolean isNew = partitions.add(partition);
        peakSize = Math.max(peakSize, partitions.size());
        return isNew;
    }

    /** An estimate of the heap that the session takes. */
    long heapBytes() {
        return EMPTY_BYTES
                + HeapBytes.of(groupId)
                + HeapBytes.of(memberId)
                + (long) partitions.size() * PARTITION_BYTES
                + (long) peakSize * SLOT_BYTES;
    }

    long countedBytes() {
        return countedBytes;
    }

    void countAs(long bytes) {
        countedBytes = bytes;
    }

    public void forget(ReplicaId partition) {
        partitions.remove(partition);
    }

    public List<ReplicaId> partitions() {
        return List.copyOf(partitions);
    }

    public long count(Predicate<ReplicaId> which) {
        return partitions.stream().filter(which).count();
    }

    /** Returns the partitions. Each call puts another one first, so that a busy partition starves no other. */
    public List<ReplicaId> inTurn() {
        List<ReplicaId> order = List.copyOf(partitions);
        if (order.size() > 1) {
            partitions.addLast(order.getFirst());
        }
        return order;
    }
}
