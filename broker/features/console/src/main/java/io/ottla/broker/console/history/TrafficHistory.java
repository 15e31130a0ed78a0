package io.ottla.broker.console.history;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.traffic.TrafficRanking;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The history of the users and clients with the most traffic. It takes at most about 3 MB, and none while no broker counts
 * traffic. Unlike on a {@link Shelf}, a heavy newcomer evicts a small source, since anybody can invent client ids.
 */
final class TrafficHistory {
    static final int USERS_MAX = 100;
    static final int CLIENTS_MAX = 200;

    private final Places<String> users = new Places<>(USERS_MAX);
    private final Places<ClientName> clients = new Places<>(CLIENTS_MAX);
    private List<Integer> missingBrokers = List.of();
    private boolean isCounted;

    private static final class Places<S> {
        private final TrafficRanking<S> ranking;
        private final Map<S, TrafficSeries> series = new LinkedHashMap<>();

        Places(int max) {
            ranking = new TrafficRanking<>(max, Range.HOUR.ticks() * Activity.INTERVAL_MS);
        }

        void add(long tick, Map<S, TrafficAmount> rates, TrafficAmount total) {
            var chosen = ranking.choose(rates, total, Activity.INTERVAL_MS);
            series.keySet().retainAll(chosen);
            chosen.forEach(source -> series.computeIfAbsent(source, added -> new TrafficSeries(tick))
                    .put(tick, rates.getOrDefault(source, TrafficAmount.NONE)));
        }
    }

    /** A tick in which a broker has told no rates stays unknown. */
    void add(long tick, Sample sample) {
        if (!sample.traffic().isEmpty()) {
            isCounted = true;
            missingBrokers = sample.brokersWithoutAccounting();
            if (sample.hasAllRates()) {
                TrafficReport rates = TrafficReport.sum(sample.traffic());
                users.add(tick, rates.users(), rates.total());
                clients.add(tick, rates.clients(), rates.total());
            }
        }
    }

    Map<String, TrafficSeries> users() {
        return users.series;
    }

    Map<ClientName, TrafficSeries> clients() {
        return clients.series;
    }

    /** True once any broker has reported its traffic. */
    boolean isCounted() {
        return isCounted;
    }

    /** The brokers whose traffic is in no sum, since they do not count it. */
    List<Integer> missingBrokers() {
        return missingBrokers;
    }
}
