package io.ottla.broker.net;

import io.ottla.storage.budget.Sender;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers and logs the sender that holds most memory while requests wait for seconds. For any thread. */
final class MemoryWaits {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryWaits.class);
    private static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicReference<Noted> latest = new AtomicReference<>();

    private record Noted(Sender largestHolder, long atNs) {
        boolean isOlderThan(long ageNs) {
            return System.nanoTime() - atNs > ageNs;
        }
    }

    /** Notes that a request has waited for seconds. Only the first call of each minute counts. */
    void note(Supplier<Optional<Sender>> largestHolder) {
        Noted before = latest.get();
        if (before != null && !before.isOlderThan(PERIOD_NS)) {
            return;
        }
        Optional<Sender> holder = largestHolder.get();
        if (holder.isPresent() && latest.compareAndSet(before, new Noted(holder.get(), System.nanoTime()))) {
            LOG.warn(
                    "Large requests wait for memory, and the largest holder is {}. Let that client send fewer"
                            + " requests at once, or raise OTTLA_HEAP",
                    holder.get());
        }
    }

    /** The largest holder, if requests have waited within the last one or two minutes. */
    Optional<Sender> largestHolder() {
        return Optional.ofNullable(latest.get())
                .filter(noted -> !noted.isOlderThan(2 * PERIOD_NS))
                .map(Noted::largestHolder);
    }
}
