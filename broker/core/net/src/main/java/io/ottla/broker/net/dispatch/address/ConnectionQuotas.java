package io.ottla.broker.net.dispatch.address;

import io.ottla.broker.net.AddressQuota;
import io.ottla.broker.net.HostLookup;
import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.broker.net.dispatch.quota.WindowedRate;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Enforces {@code connection_creation_rate} (KIP-612) for all listeners of a broker together. Safe from any thread. */
public final class ConnectionQuotas implements ImageListener, AddressQuota {
    /** An address, and its place in a hash map. */
    private static final int ADDRESS_BYTES = 160;

    private final QuotaWindow window;
    private final CacheShare room;
    private final long rateBytes;
    private final LongSupplier steadyMs;
    private final BiConsumer<String, Consumer<InetAddress>> lookup;
    /** A rate is touched only inside the map's atomic operations. */
    private final ConcurrentMap<InetAddress, WindowedRate> rates = new ConcurrentHashMap<>();
    /** The last known address of each host. It holds while the name service is slow or fails. */
    private final ConcurrentMap<String, InetAddress> addresses = new ConcurrentHashMap<>();

    private final AtomicReference<Map<Optional<InetAddress>, Double>> limits = new AtomicReference<>(Map.of());

    /** The empty key has the default, here and in {@link #limits}. */
    private volatile Map<Optional<String>, Double> limitsByHost = Map.of();

    private volatile long sweptMs;

    public ConnectionQuotas(QuotaWindow window, LongSupplier steadyMs, StateBudget budget) {
        this(window, steadyMs, budget, HostLookup::addressOf);
    }

    ConnectionQuotas(
            QuotaWindow window,
            LongSupplier steadyMs,
            StateBudget budget,
            BiConsumer<String, Consumer<InetAddress>> lookup) {
        this.room = new CacheShare(
                budget, StateKind.SESSIONS, 1, 5, "The connection_creation_rate of some addresses is not enforced");
        this.rateBytes = ADDRESS_BYTES + WindowedRate.heapBytes(window);
        this.lookup = lookup;
        this.window = window;
        this.steadyMs = steadyMs;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (!delta.quotas()) {
            return;
        }
        Map<Optional<String>, Double> changed = new HashMap<>();
        after.quotas().byEntity().forEach((entity, quotas) -> {
            Double limit = quotas.get(ClientQuotaKey.CONNECTION_CREATION_RATE.text());
            if (limit != null) {
                changed.put(entity.parts().getFirst().name(), limit);
            }
        });
        limitsByHost = changed;
        addresses.keySet().removeIf(host -> !changed.containsKey(Optional.of(host)));
        changed.keySet().stream()
                .flatMap(Optional::stream)
                .forEach(host -> lookup.accept(host, address -> {
                    if (!address.equals(addresses.put(host, address))) {
                        limits.updateAndGet(outdated -> limitsByAddress());
                    }
                }));
        limits.updateAndGet(outdated -> limitsByAddress());
    }

    /** An address with several names has the lowest of their limits. */
    private Map<Optional<InetAddress>, Double> limitsByAddress() {
        Map<Optional<InetAddress>, Double> found = new HashMap<>();
        limitsByHost.forEach((host, limit) -> {
            Optional<InetAddress> address = host.map(addresses::get);
            if (host.isEmpty() || address.isPresent()) {
                found.merge(address, limit, Math::min);
            }
        });
        return found;
    }

    @Override
    public long charge(InetAddress address) {
        Map<Optional<InetAddress>, Double> known = limits.get();
        Double limit = known.getOrDefault(Optional.of(address), known.get(Optional.<InetAddress>empty()));
        if (limit == null) {
            return 0;
        }
        long nowMs = steadyMs.getAsLong();
        forgetIdle(nowMs);
        AtomicLong excessMs = new AtomicLong();
        rates.compute(address, (any, last) -> {
            WindowedRate rate = last == null ? new WindowedRate(window) : last;
            excessMs.set(rate.noteIfWithin(1, limit, nowMs));
            return last != null || takeRoom() ? rate : null;
        });
        return Math.min(excessMs.get(), window.sampleMs());
    }

    private void forgetIdle(long nowMs) {
        if (Math.abs(nowMs - sweptMs) >= window.totalMs()) {
            sweptMs = nowMs;
            rates.keySet().forEach(address -> rates.computeIfPresent(address, (any, rate) -> unlessIdle(rate, nowMs)));
        }
    }

    private boolean takeRoom() {
        boolean isAdmitted = room.admits(rateBytes);
        room.add(isAdmitted ? rateBytes : 0);
        return isAdmitted;
    }

    private WindowedRate unlessIdle(WindowedRate rate, long nowMs) {
        if (!rate.isIdle(nowMs)) {
            return rate;
        }
        room.add(-rateBytes);
        return null;
    }
}
