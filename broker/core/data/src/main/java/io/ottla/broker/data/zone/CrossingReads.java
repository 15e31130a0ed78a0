package io.ottla.broker.data.zone;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The bytes of records that consumers have read in the last five to ten minutes, and that have or may have left this
 * broker's zone. {@code ottla status} gives its advice by these sums. Thread-safe.
 */
public final class CrossingReads {
    private static final long WINDOW_MS = 5 * 60_000;

    /** Clients choose the names of their racks. */
    private static final int RACK_CHARS_MAX = 100;

    private final AtomicReference<Window> current =
            new AtomicReference<>(new Window(0, new ConcurrentHashMap<>(), Map.of()));

    /** Why a consumer has not read in its own zone. The names travel between releases. */
    public enum Cause {
        /** No ranges are set, and the consumer names no rack, or the broker has no selector. */
        NO_RANGES,
        /** No range contains the consumer's address. */
        OUTSIDE_RANGES,
        /** The consumer is none of the {@link ReturningClients}, or its version of Fetch cannot name another replica. */
        OLD_CLIENT,
        /** The consumer's rack has no in-sync replica, or the consumer has not followed the redirect. */
        NOT_REDIRECTED
    }

    /**
     * @param address the address of one of the consumers
     * @param rack the rack of that consumer; empty if it is unknown
     */
    public record Sum(Cause cause, long bytes, String address, String rack) {}

    private record Tally(LongAdder bytes, String address, String rack) {}

    /** @param number the time at its start, divided by {@link #WINDOW_MS} */
    private record Window(long number, Map<Cause, Tally> tallies, Map<Cause, Tally> ofWindowBefore) {}

    void add(Cause cause, long bytes, InetAddress address, String rack, long nowMs) {
        windowAt(nowMs)
                .tallies()
                .computeIfAbsent(
                        cause,
                        first -> new Tally(
                                new LongAdder(),
                                address.getHostAddress(),
                                rack.substring(0, Math.min(rack.length(), RACK_CHARS_MAX))))
                .bytes()
                .add(bytes);
    }

    private Window windowAt(long nowMs) {
        long number = nowMs / WINDOW_MS;
        return current.updateAndGet(window -> {
            // A fetch that has waited may have arrived in the window before.
            if (number == window.number() || number == window.number() - 1) {
                return window;
            }
            return new Window(
                    number, new ConcurrentHashMap<>(), number == window.number() + 1 ? window.tallies() : Map.of());
        });
    }

    /** Returns a sum for each cause that has occurred. */
    public List<Sum> sums(long nowMs) {
        Window window = windowAt(nowMs);
        List<Sum> sums = new ArrayList<>();
        for (Cause cause : Cause.values()) {
            List<Tally> tallies = Stream.of(
                            window.tallies().get(cause), window.ofWindowBefore().get(cause))
                    .filter(Objects::nonNull)
                    .toList();
            if (!tallies.isEmpty()) {
                long bytes =
                        tallies.stream().mapToLong(tally -> tally.bytes().sum()).sum();
                sums.add(new Sum(
                        cause,
                        bytes,
                        tallies.getFirst().address(),
                        tallies.getFirst().rack()));
            }
        }
        return sums;
    }
}
