package io.ottla.broker.monitoring.telemetry;

import io.ottla.storage.budget.CacheShare;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps one copy of each {@link Series}, and limits the series of all clients. Most clients have the same series, so
 * each costs them only a reference and a value. A full pool refuses new series, and keeps those that it has.
 *
 * <p>A client can invent any number of instance ids. So the last quarter of the pool is reserved for
 * {@linkplain ClientIdentity#sender senders} with few series.
 */
final class SeriesPool {
    /** The limit for the lines of the page. */
    static final int USES_MAX = 200_000;

    /** The limit for the heap that distinct series take. */
    static final int BYTES_MAX = 16 << 20;

    /** A sender with this number of series gets nothing from the reserve. */
    private static final int MANY_SERIES = 2_000;

    private static final int SERIES_CHARS_MAX = 1_000;

    /** The heap for a distinct series, without its characters. */
    private static final int ENTRY_BYTES = 160;

    /** A client's reference to a series, and its value. */
    private static final int USE_BYTES = 16;

    private final CacheShare room;
    private final Map<Series, Shared> distinct = new HashMap<>();
    private final Map<String, Integer> usesBySender = new HashMap<>();
    private int uses;
    private int bytes;

    private static final class Shared {
        private final Series series;
        private int uses;

        Shared(Series series) {
            this.series = series;
        }
    }

    SeriesPool(CacheShare room) {
        this.room = room;
    }

    /** Exchanges the series that a client holds for those that it wants, as far as they fit. Returns these. */
    SortedMap<Series, Double> exchange(String sender, Series[] held, Map<Series, Double> wanted) {
        SortedMap<Series, Double> granted = new TreeMap<>();
        for (Series series : held) {
            Double value = wanted.get(series);
            if (value == null) {
                release(sender, series);
            } else {
                granted.put(series, value);
            }
        }
        wanted.forEach((series, value) -> {
            if (!granted.containsKey(series) && hasRoomFor(sender, series)) {
                granted.put(take(sender, series), value);
            }
        });
        return granted;
    }

    /** The number of series of all clients. */
    int uses() {
        return uses;
    }

    private boolean hasRoomFor(String sender, Series series) {
        int quarters = usesBySender.getOrDefault(sender, 0) < MANY_SERIES ? 4 : 3;
        int distinctBytes = distinct.containsKey(series) ? 0 : bytesOf(series);
        long reservedBytes = room.bytesMax() / 4 * (4 - quarters);
        return uses < USES_MAX / 4 * quarters
                && series.chars() <= SERIES_CHARS_MAX
                && (distinctBytes == 0 || bytes + distinctBytes <= BYTES_MAX / 4 * quarters)
                && room.admits(USE_BYTES + distinctBytes + reservedBytes);
    }

    private Series take(String sender, Series series) {
        Shared shared = distinct.computeIfAbsent(series, Shared::new);
        if (shared.uses++ == 0) {
            bytes += bytesOf(series);
            room.add(bytesOf(series));
        }
        room.add(USE_BYTES);
        uses++;
        usesBySender.merge(sender, 1, Integer::sum);
        return shared.series;
    }

    void release(String sender, Series series) {
        if (--distinct.get(series).uses == 0) {
            distinct.remove(series);
            bytes -= bytesOf(series);
            room.add(-bytesOf(series));
        }
        room.add(-USE_BYTES);
        uses--;
        usesBySender.compute(sender, (same, count) -> count == 1 ? null : count - 1);
    }

    private static int bytesOf(Series series) {
        return ENTRY_BYTES + Character.BYTES * series.chars();
    }
}
