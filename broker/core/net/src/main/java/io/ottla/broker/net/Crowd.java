package io.ottla.broker.net;

import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * Connections that take what others need.
 *
 * @param address the IP address with most of them
 * @param ofAddress the number of those from that address
 */
public record Crowd(Shortage shortage, int connections, String address, int ofAddress) {
    public enum Shortage {
        /** Their unread responses keep so many files open that other clients get smaller ones. */
        FILES,
        /** They leave no place for a new client. */
        PLACES
    }

    /** Empty if there is no connection. */
    static Optional<Crowd> of(Shortage shortage, Map<InetAddress, Integer> byAddress) {
        int all = byAddress.values().stream().mapToInt(Integer::intValue).sum();
        return byAddress.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> new Crowd(shortage, all, most.getKey().getHostAddress(), most.getValue()));
    }
}
