package io.ottla.broker.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the open connections, in all and from each address, and knows their limits.
 * Safe from any thread.
 */
final class ConnectionPlaces {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionPlaces.class);

    private volatile Limits limits;
    private volatile AddressQuota quota = AddressQuota.NONE;
    private final AtomicInteger taken = new AtomicInteger();
    private final ConcurrentMap<InetAddress, Integer> takenByAddress = new ConcurrentHashMap<>();

    /** The present limits. {@code overrides} has the limits of single addresses. */
    private record Limits(ServerSettings.Connections given, Map<InetAddress, Integer> overrides) {}

    ConnectionPlaces(ServerSettings.Connections given) {
        this.limits = new Limits(given, addresses(given.maxPerIpOverrides()));
    }

    /** Changes the limits. Open connections stay, even if there are now too many. */
    void limit(ServerSettings.Connections given) {
        Limits before = limits;
        boolean hasSameHosts = given.maxPerIpOverrides().equals(before.given().maxPerIpOverrides());
        limits = new Limits(given, hasSameHosts ? before.overrides() : addresses(given.maxPerIpOverrides()));
    }

    /**
     * Counts a new connection from {@code address}. Returns false when that address has reached its limit. The other
     * limits are left to {@link Admission}.
     */
    boolean take(InetAddress address) {
        int limit = limitOf(address);
        int now = takenByAddress.merge(address, 1, Integer::sum);
        if (now > limit) {
            giveBackByAddress(address);
            return false;
        }
        taken.incrementAndGet();
        return true;
    }

    void enforce(AddressQuota given) {
        quota = given;
    }

    AddressQuota quota() {
        return quota;
    }

    void giveBack(InetAddress address) {
        giveBackByAddress(address);
        taken.decrementAndGet();
    }

    int max() {
        return limits.given().max();
    }

    int taken() {
        return taken.get();
    }

    Map<InetAddress, Integer> takenByAddress() {
        return Map.copyOf(takenByAddress);
    }

    int limitOf(InetAddress address) {
        Limits now = limits;
        return now.overrides().getOrDefault(address, now.given().maxPerIp());
    }

    /** The limit on open connections to one listener. */
    int maxOf(String listenerName) {
        return limitOf(listenerName, limits.given().ofListeners().max());
    }

    /** The number of connections that a listener may accept in a second. */
    int acceptedPerSecondMax(String listenerName) {
        ServerSettings.Connections now = limits.given();
        return Math.min(
                now.maxCreationRate(), limitOf(listenerName, now.ofListeners().maxCreationRate()));
    }

    private static int limitOf(String listenerName, Map<String, Integer> limits) {
        return limits.getOrDefault(listenerName.toLowerCase(Locale.ROOT), Integer.MAX_VALUE);
    }

    private void giveBackByAddress(InetAddress address) {
        takenByAddress.computeIfPresent(address, (unused, count) -> count == 1 ? null : count - 1);
    }

    private static Map<InetAddress, Integer> addresses(Map<String, Integer> byName) {
        Map<InetAddress, Integer> byAddress = new HashMap<>();
        byName.forEach((name, limit) -> {
            try {
                for (InetAddress address : InetAddress.getAllByName(name)) {
                    byAddress.put(address, limit);
                }
            } catch (UnknownHostException e) {
                LOG.warn("max.connections.per.ip.overrides: ignored the unknown host {}; correct its name", name);
            }
        });
        return byAddress;
    }
}
