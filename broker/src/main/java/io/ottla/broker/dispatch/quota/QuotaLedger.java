package io.ottla.broker.dispatch.quota;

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
    private final Map<Kind, Map<Holder, WindowedRate>> rates = new EnumMap<>(Kind.class);
    private long sweptMs;

    QuotaLedger(QuotaWindow window) {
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

    private WindowedRate rateOf(Kind kind, Holder holder, long nowMs) {
        if (nowMs - sweptMs >= window.totalMs()) {
            sweptMs = nowMs;
            forgetIdle(nowMs);
        }
        return rates.get(kind).computeIfAbsent(holder, any -> new WindowedRate(window));
    }

    /**
     * Removes rates whose uses no longer count. Otherwise clients that keep changing their ids could fill the memory.
     */
    private void forgetIdle(long nowMs) {
        rates.values().forEach(byHolder -> byHolder.values().removeIf(rate -> rate.isIdle(nowMs)));
    }
}
