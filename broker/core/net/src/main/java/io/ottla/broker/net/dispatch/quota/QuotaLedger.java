package io.ottla.broker.net.dispatch.quota;

import io.ottla.storage.budget.CacheShare;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * Records the clients' recent use of their quotas. Clients that share a quota count as one {@link Holder}. Each shard
 * owns a ledger, and all uses of a holder are in the same ledger.
 */
final class QuotaLedger {

    /** The uses that can be limited. */
    enum Kind {
        /** Bytes of Produce requests. */
        PRODUCED,
        /** Bytes of the records in responses to Fetch. */
        FETCHED,
        /** Percent of one thread's time. */
        REQUEST_TIME
    }

    private final QuotaWindow window;
    private final CacheShare room;
    private final Map<Kind, Map<Holder, WindowedRate>> rates = new EnumMap<>(Kind.class);
    private long sweptMs;

    QuotaLedger(QuotaWindow window, CacheShare room) {
        this.room = room;
        this.window = window;
        for (Kind kind : Kind.values()) {
            rates.put(kind, new HashMap<>());
        }
    }

    /** Records a use. Returns the pause that the holder must make, in milliseconds; 0 if it is within the limit. */
    long charge(Kind kind, Limit limit, double amount, long nowMs) {
        WindowedRate rate = rateOf(kind, limit.holder(), nowMs);
        rate.note(amount, nowMs);
        return rate.excessMs(limit.perSecond(), nowMs);
    }

    /**
     * Records a use, unless it exceeds the limit. Returns 0 if the use was recorded, and otherwise how long the holder
     * must wait, in milliseconds.
     */
    long chargeIfWithin(Kind kind, Limit limit, double amount, long nowMs) {
        return rateOf(kind, limit.holder(), nowMs).noteIfWithin(amount, limit.perSecond(), nowMs);
    }

    /** The number of rates in memory. Only for tests. */
    int size() {
        return rates.values().stream().mapToInt(Map::size).sum();
    }

    /** Without room, a new holder gets a rate that is not kept. Each of its uses is then judged alone. */
    private WindowedRate rateOf(Kind kind, Holder holder, long nowMs) {
        if (nowMs - sweptMs >= window.totalMs()) {
            sweptMs = nowMs;
            forgetIdle(nowMs);
        }
        WindowedRate rate = rates.get(kind).get(holder);
        if (rate == null) {
            rate = new WindowedRate(window);
            if (holder.hasRoomIn(room, bytesOf(holder))) {
                rates.get(kind).put(holder, rate);
                room.add(bytesOf(holder));
            }
        }
        return rate;
    }

    private long bytesOf(Holder holder) {
        return holder.heapBytes() + WindowedRate.heapBytes(window);
    }

    /**
     * Removes rates whose uses no longer count. Otherwise clients that keep changing their ids could fill the memory.
     */
    private void forgetIdle(long nowMs) {
        rates.values()
                .forEach(byHolder -> byHolder.entrySet().removeIf(entry -> {
                    boolean isIdle = entry.getValue().isIdle(nowMs);
                    room.add(isIdle ? -bytesOf(entry.getKey()) : 0);
                    return isIdle;
                }));
    }
}
