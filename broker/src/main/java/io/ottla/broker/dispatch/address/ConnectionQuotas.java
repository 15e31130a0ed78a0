package io.ottla.broker.dispatch.address;

import io.ottla.broker.dispatch.quota.QuotaWindow;
import io.ottla.broker.dispatch.quota.WindowedRate;
import io.ottla.broker.net.AddressQuota;
import io.ottla.broker.net.HostLookup;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Enforces {@code connection_creation_rate} (KIP-612) for all listeners of a broker together. Safe from any thread. */
public final class ConnectionQuotas implements ImageListener, AddressQuota {
    private final QuotaWindow window;
    private final LongSupplier steadyMs;
    /** A rate is touched only inside the map's atomic operations. */
    private final ConcurrentMap<InetAddress, WindowedRate> rates = new ConcurrentHashMap<>();
    /** The empty key has the default. The addresses of host names are added when they have been looked up. */
    private volatile Map<Optional<InetAddress>, Double> limits = Map.of();

    private volatile long sweptMs;

    public ConnectionQuotas(QuotaWindow window, LongSupplier steadyMs) {
        this.window = window;
        this.steadyMs = steadyMs;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (!delta.quotas()) {
            return;
        }
        Map<Optional<InetAddress>, Double> changed = new ConcurrentHashMap<>();
        after.quotas().byEntity().forEach((entity, quotas) -> {
            Double limit = quotas.get(ClientQuotaKey.CONNECTION_CREATION_RATE.text());
            if (limit != null) {
                Optional<String> host = entity.parts().getFirst().name();
                host.ifPresentOrElse(
                        name -> HostLookup.addressOf(name, address -> changed.put(Optional.of(address), limit)),
                        () -> changed.put(Optional.empty(), limit));
            }
        });
        limits = changed;
    }

    @Override
    public long charge(InetAddress address) {
        Map<Optional<InetAddress>, Double> known = limits;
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
            return rate;
        });
        return Math.min(excessMs.get(), window.sampleMs());
    }

    private void forgetIdle(long nowMs) {
        if (Math.abs(nowMs - sweptMs) >= window.totalMs()) {
            sweptMs = nowMs;
            rates.keySet()
                    .forEach(address ->
                            rates.computeIfPresent(address, (any, rate) -> rate.isIdle(nowMs) ? null : rate));
        }
    }
}
