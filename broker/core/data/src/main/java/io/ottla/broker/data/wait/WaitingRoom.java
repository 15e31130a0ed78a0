package io.ottla.broker.data.wait;

import io.ottla.broker.shard.Timers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Holds requests that wait until something happens or their deadline passes. For example, a Fetch waits for records in
 * several partitions. The Fetch is a waiter, and the partitions are its keys. After an append to a partition, the
 * caller goes through {@link #waitingOn}, and decides which waiters to {@link #release}. Belongs to the thread that the
 * timers fire on.
 *
 * <p>Waiters are compared by identity.
 */
public final class WaitingRoom<K, W> {
    private final Map<K, LinkedHashSet<Seat<K, W>>> byKey = new HashMap<>();
    private final IdentityHashMap<W, Seat<K, W>> seats = new IdentityHashMap<>();
    private final Timers timers;
    private final Expiry<W> expiry;
    private long seatsGiven;

    /**
     * Receives a waiter whose deadline has passed, or one of those that {@link #expireAll} removes. The waiter has left
     * the room.
     */
    @FunctionalInterface
    public interface Expiry<W> {
        void expired(W waiter, long nowMs);
    }

    private static final class Seat<K, W> {
        private final long number;
        private final W waiter;
        private final Collection<K> keys;
        private Timers.Timer deadline;

        private Seat(long number, W waiter, Collection<K> keys) {
            this.number = number;
            this.waiter = waiter;
            this.keys = keys;
        }

        private long number() {
            return number;
        }
    }

    public WaitingRoom(Timers timers, Expiry<W> expiry) {
        this.timers = timers;
        this.expiry = expiry;
    }

    public int size() {
        return seats.size();
    }

    /** Parks a waiter that is not parked yet. {@code keys} must not change afterwards. */
    public void park(W waiter, Collection<K> keys, long deadlineMs) {
        Seat<K, W> seat = new Seat<>(seatsGiven++, waiter, keys);
        if (seats.putIfAbsent(waiter, seat) != null) {
            throw new IllegalStateException("is parked already: " + waiter);
        }
        for (K key : keys) {
            byKey.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(seat);
        }
        seat.deadline = timers.at(deadlineMs, nowMs -> {
            leave(seat);
            expiry.expired(waiter, nowMs);
        });
    }

    /** True if any waiter waits on {@code key}. */
    public boolean isAwaited(K key) {
        return byKey.containsKey(key);
    }

    /**
     * The waiters on {@code key}, in the order in which they came. The list is a copy, so they may be released while
     * iterating.
     */
    public List<W> waitingOn(K key) {
        LinkedHashSet<Seat<K, W>> waiting = byKey.get(key);
        if (waiting == null) {
            return List.of();
        }
        List<W> waiters = new ArrayList<>(waiting.size());
        for (Seat<K, W> seat : waiting) {
            waiters.add(seat.waiter);
        }
        return Collections.unmodifiableList(waiters);
    }

    /** Lets all waiters expire before their deadlines, in the order in which they came. */
    public void expireAll(long nowMs) {
        List<Seat<K, W>> all = new ArrayList<>(seats.values());
        all.sort(Comparator.comparingLong(Seat::number));
        for (Seat<K, W> seat : all) {
            // A waiter that expired before this one may have released it.
            if (release(seat.waiter)) {
                expiry.expired(seat.waiter, nowMs);
            }
        }
    }

    /** Removes a waiter from all its keys. Returns false when it is not parked here. */
    public boolean release(W waiter) {
        Seat<K, W> seat = seats.get(waiter);
        if (seat == null) {
            return false;
        }
        seat.deadline.cancel();
        leave(seat);
        return true;
    }

    private void leave(Seat<K, W> seat) {
        seats.remove(seat.waiter);
        for (K key : seat.keys) {
            LinkedHashSet<Seat<K, W>> waiting = byKey.get(key);
            if (waiting != null && waiting.remove(seat) && waiting.isEmpty()) {
                byKey.remove(key);
            }
        }
    }
}
