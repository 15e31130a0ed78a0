package io.ottla.broker.data.partition;

import io.ottla.broker.data.wait.Alarms;
import io.ottla.broker.data.wait.WaitingRoom;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Requests that are parked until a partition of this shard changes. A shard handles its messages in groups, the bursts.
 * After the appends of a burst have been written, each request with a changed partition is asked once whether it can be
 * answered now. Owned by the shard.
 */
public final class ProgressWaits {
    /** Stands for all partitions of the shard. */
    public static final TopicPartition ANY = new TopicPartition("", -1);

    private final Alarms<TopicPartition> alarms = new Alarms<>();
    private final Set<TopicPartition> changed = new LinkedHashSet<>();
    private WaitingRoom<TopicPartition, Waiter> room;
    private boolean askDue;
    private boolean closed;

    /** A parked request. */
    public interface Waiter {
        /** Called after one of its partitions has changed. Returns true when the request need not wait any longer. */
        boolean changed(ShardTurn turn);

        /**
         * Called when the deadline has passed, or all waits have ended. The waiter is no longer parked, and must not
         * park again.
         */
        void expired(long nowMs);
    }

    /**
     * Parks {@code waiter} until one of {@code partitions} changes, or the deadline passes. {@link #ANY} stands for
     * every partition of the shard. After {@link #close} the waiter expires at the end of this burst. Do not modify
     * {@code partitions} while the waiter is parked.
     */
    public void park(Waiter waiter, Collection<TopicPartition> partitions, long deadlineMs, ShardTurn turn) {
        if (room == null) {
            room = new WaitingRoom<>(turn.timers(), Waiter::expired);
        }
        room.park(waiter, partitions, deadlineMs);
        if (closed) {
            turn.atEndOfBurst(this::expireAll);
        }
    }

    /** Ends all waits: parked requests expire now, and later ones at the end of the burst that parks them. */
    void close(ShardTurn turn) {
        closed = true;
        expireAll(turn);
    }

    private void expireAll(ShardTurn turn) {
        if (room != null) {
            room.expireAll(turn.nowMs());
        }
    }

    /** Releases a waiter if it is still parked. */
    public void release(Waiter waiter) {
        if (room != null) {
            room.release(waiter);
        }
    }

    /** The alarms of fetch sessions, which skip a partition until it changes. */
    public Alarms<TopicPartition> alarms() {
        return alarms;
    }

    /** The number of parked requests. */
    public int size() {
        return room == null ? 0 : room.size();
    }

    /**
     * Notes a change of a partition. Its alarms ring now, and the requests parked on it are asked at the end of the
     * burst. Each change of a partition's offsets or leadership must be followed by this call, usually by way of {@link
     * Burst#touch}.
     */
    public void changed(TopicPartition partition, ShardTurn turn) {
        alarms.changed(partition);
        if (room == null || !(room.isAwaited(partition) || room.isAwaited(ANY))) {
            return;
        }
        changed.add(partition);
        if (!askDue) {
            askDue = true;
            turn.atEndOfBurst(this::ask);
        }
    }

    private void ask(ShardTurn turn) {
        askDue = false;
        List<TopicPartition> partitions = new ArrayList<>(changed);
        changed.clear();
        Set<Waiter> waiters = new LinkedHashSet<>();
        partitions.forEach(partition -> waiters.addAll(room.waitingOn(partition)));
        waiters.addAll(room.waitingOn(ANY));
        for (Waiter waiter : waiters) {
            if (waiter.changed(turn)) {
                room.release(waiter);
            }
        }
    }
}
