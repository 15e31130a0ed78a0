package io.ottla.broker.net.share;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Counts an amount for each holder. A holder with nothing takes no memory. For any thread. */
public final class Holdings<H> {
    private final Map<H, Long> amounts = new ConcurrentHashMap<>();

    /** @param amount negative when the holder gives something back */
    public void add(H holder, long amount) {
        amounts.compute(holder, (same, before) -> {
            long after = (before == null ? 0 : before) + amount;
            return after == 0 ? null : after;
        });
    }

    public long of(H holder) {
        return amounts.getOrDefault(holder, 0L);
    }

    Optional<H> largest() {
        return amounts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
