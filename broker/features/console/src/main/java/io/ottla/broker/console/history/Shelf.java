package io.ottla.broker.console.history;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Holds the series of topics or of groups, in a fixed number of places. When all places are taken, an active newcomer
 * evicts an entry that has been idle for an hour. Other newcomers get no place. So active entries never evict each other.
 */
final class Shelf<K, V extends Shelf.Item> {
    private final int placesMax;
    private final Map<K, V> items = new LinkedHashMap<>();
    private int places;

    /** The keys that may be evicted in {@link #idleTick}, the longest idle first. */
    private Queue<K> idle = new ArrayDeque<>();

    private long idleTick = Long.MIN_VALUE;

    interface Item {
        /** The last tick in which it was active; {@link Long#MIN_VALUE} if there was none. */
        long activeTick();

        int places();
    }

    Shelf(int placesMax) {
        this.placesMax = placesMax;
    }

    /** Not to be changed. */
    Map<K, V> items() {
        return items;
    }

    /** Tells if so many places are free, after evictions if the newcomer is active. */
    boolean makeRoom(int wanted, boolean isActive, long tick) {
        if (isActive && places + wanted > placesMax && wanted <= placesMax) {
            if (idleTick != tick) {
                idleTick = tick;
                idle = idleKeys(tick);
            }
            while (places + wanted > placesMax && !idle.isEmpty()) {
                remove(idle.remove());
            }
        }
        return places + wanted <= placesMax;
    }

    private Queue<K> idleKeys(long tick) {
        return items.entrySet().stream()
                .filter(entry -> entry.getValue().activeTick() < tick - Range.HOUR.ticks())
                .sorted(Comparator.comparingLong(entry -> entry.getValue().activeTick()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Adds an item, after {@link #makeRoom}. Its number of places must not change while it is on the shelf. */
    void put(K key, V item) {
        items.put(key, item);
        places += item.places();
    }

    void remove(K key) {
        V item = items.remove(key);
        places -= item == null ? 0 : item.places();
    }

    void removeIf(BiPredicate<K, V> isGone) {
        items.keySet().stream()
                .filter(key -> isGone.test(key, items.get(key)))
                .toList()
                .forEach(this::remove);
    }
}
