package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.status.traffic.TrafficRanking;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns the traffic of users and clients into a limited number of counters. For use by one thread.
 *
 * <p>Each request increases exactly one series of users, and one series of clients. So no counter ever falls, and the
 * increases add up to the broker's traffic. A series that loses its place ends. Its sum does not move to the shared
 * series, where it would look like new traffic.
 */
final class TrafficValues {
    /** A tally keeps twice as many sources, so that it can tell the heaviest ones. */
    private static final int SERIES_MAX = 1_000;

    private static final long MEMORY_MS = 600_000;

    private final Counters<String> users;
    private final Counters<ClientName> clients;

    /** The sums of the sources that have series of their own, and of all others together. */
    private static final class Counters<S> {
        private final S shared;
        private final TrafficRanking<S> ranking;
        private final Map<S, TrafficAmount> sums = new LinkedHashMap<>();

        /** @param shared the name of the series of all other sources */
        Counters(S shared, int seriesMax) {
            this.shared = shared;
            this.ranking = new TrafficRanking<>(Math.min(SERIES_MAX, seriesMax), MEMORY_MS);
        }

        /** @param unnamed the traffic that is not in {@code named} */
        void add(Map<S, TrafficAmount> named, TrafficAmount unnamed, long spanMs) {
            TrafficAmount total = named.values().stream().reduce(unnamed, TrafficAmount::plus);
            Set<S> chosen = ranking.choose(named, total, spanMs);
            sums.keySet().removeIf(source -> !chosen.contains(source) && !source.equals(shared));
            sums.merge(shared, unnamed, TrafficAmount::plus);
            named.forEach((source, amount) ->
                    sums.merge(chosen.contains(source) ? source : shared, amount, TrafficAmount::plus));
        }
    }

    /** @param seriesMax how many users, and how many clients, have series of their own */
    TrafficValues(int seriesMax) {
        users = new Counters<>(TopicValues.OTHERS, seriesMax);
        clients = new Counters<>(new ClientName(TopicValues.OTHERS, TopicValues.OTHERS), seriesMax);
    }

    /** @param traffic since the last call, which was {@code spanMs} ago */
    List<Sample> samples(TrafficReport traffic, long spanMs) {
        users.add(traffic.users(), traffic.otherUsers(), spanMs);
        clients.add(
                traffic.clients(),
                traffic.otherClients().values().stream().reduce(traffic.otherUsers(), TrafficAmount::plus),
                spanMs);
        List<Sample> samples = new ArrayList<>();
        users.sums.forEach((user, sum) -> add(samples, "user_", Map.of("user", user), sum));
        clients.sums.forEach((client, sum) ->
                add(samples, "client_", Map.of("user", client.user(), "client_id", client.clientId()), sum));
        return samples;
    }

    private static void add(List<Sample> samples, String prefix, Map<String, String> labels, TrafficAmount sum) {
        samples.add(count(prefix + "received_bytes_total", labels, sum.receivedBytes()));
        samples.add(count(prefix + "sent_bytes_total", labels, sum.sentBytes()));
        samples.add(count(prefix + "requests_total", labels, sum.requests()));
        samples.add(count(prefix + "throttled_ms_total", labels, sum.throttledMs()));
    }

    private static Sample count(String name, Map<String, String> labels, double sum) {
        return new Sample.Count(new MetricName(name, labels), (long) sum);
    }
}
