package io.ottla.broker.metrics.traffic;

import io.ottla.broker.metrics.traffic.HeavySources.Count;
import java.util.LinkedHashMap;
import java.util.Map;

/** Sums the traffic of users and clients until it is taken. Its memory is bounded. For use by one thread. */
public final class TrafficTally {
    /** The sums are exact for so many clients, and for so many users. With more, a sum may lack 0.4 % of the total. */
    public static final int CAPACITY = 2_048;

    private static final int RECEIVED_BYTES = 0;
    private static final int SENT_BYTES = 1;
    private static final int REQUESTS = 2;
    private static final int THROTTLED_MS = 3;
    private static final int MEASURES = 4;

    private TrafficAmount otherUsers = TrafficAmount.NONE;

    private final HeavySources<String> otherClients =
            new HeavySources<>(CAPACITY, MEASURES, (user, count) -> otherUsers = otherUsers.plus(amountOf(count)));

    private final HeavySources<ClientName> clients = new HeavySources<>(
            CAPACITY, MEASURES, (client, count) -> addTo(otherClients.countOf(client.user()), amountOf(count)));

    /** Returns the count that {@link #addRequest} and {@link #addThrottling} need for a client. */
    public Count countOf(ClientName client) {
        return clients.countOf(client);
    }

    public static void addRequest(Count client, int receivedBytes, int sentBytes) {
        client.add(RECEIVED_BYTES, receivedBytes);
        client.add(SENT_BYTES, sentBytes);
        client.add(REQUESTS, 1);
    }

    public static void addThrottling(Count client, double throttledMs) {
        client.add(THROTTLED_MS, throttledMs);
    }

    public void add(TrafficReport report) {
        report.clients().forEach((client, amount) -> addTo(clients.countOf(client), amount));
        report.otherClients().forEach((user, amount) -> addTo(otherClients.countOf(user), amount));
        otherUsers = otherUsers.plus(report.otherUsers());
    }

    private static void addTo(Count count, TrafficAmount amount) {
        count.add(RECEIVED_BYTES, amount.receivedBytes());
        count.add(SENT_BYTES, amount.sentBytes());
        count.add(REQUESTS, amount.requests());
        count.add(THROTTLED_MS, amount.throttledMs());
    }

    private static TrafficAmount amountOf(Count count) {
        return new TrafficAmount(
                count.sum(RECEIVED_BYTES), count.sum(SENT_BYTES), count.sum(REQUESTS), count.sum(THROTTLED_MS));
    }

    /** Returns the traffic since the last call, and begins at zero. */
    public TrafficReport take() {
        TrafficReport report = new TrafficReport(take(clients), take(otherClients), otherUsers);
        otherUsers = TrafficAmount.NONE;
        return report;
    }

    private static <S> Map<S, TrafficAmount> take(HeavySources<S> sources) {
        Map<S, TrafficAmount> amounts = new LinkedHashMap<>();
        sources.forEach((source, count) -> amounts.put(source, amountOf(count)));
        sources.clear();
        return amounts;
    }
}
