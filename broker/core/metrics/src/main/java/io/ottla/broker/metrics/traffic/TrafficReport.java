package io.ottla.broker.metrics.traffic;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Traffic by user and client id. Each request is in exactly one of the three parts. The maps must not be changed.
 *
 * @param otherClients by user: the traffic of this user's clients that are not in {@code clients}
 * @param otherUsers the traffic whose user is no longer known
 */
public record TrafficReport(
        Map<ClientName, TrafficAmount> clients, Map<String, TrafficAmount> otherClients, TrafficAmount otherUsers) {
    public static final TrafficReport EMPTY = new TrafficReport(Map.of(), Map.of(), TrafficAmount.NONE);

    /** The traffic of each user, with all of the user's clients. */
    public Map<String, TrafficAmount> users() {
        Map<String, TrafficAmount> users = new LinkedHashMap<>(otherClients);
        clients.forEach((client, amount) -> users.merge(client.user(), amount, TrafficAmount::plus));
        return users;
    }

    public TrafficAmount total() {
        return users().values().stream().reduce(otherUsers, TrafficAmount::plus);
    }

    /** Adds up reports, such as those of several brokers. */
    public static TrafficReport sum(Iterable<TrafficReport> reports) {
        Map<ClientName, TrafficAmount> clients = new LinkedHashMap<>();
        Map<String, TrafficAmount> otherClients = new LinkedHashMap<>();
        TrafficAmount otherUsers = TrafficAmount.NONE;
        for (TrafficReport report : reports) {
            report.clients.forEach((client, amount) -> clients.merge(client, amount, TrafficAmount::plus));
            report.otherClients.forEach((user, amount) -> otherClients.merge(user, amount, TrafficAmount::plus));
            otherUsers = otherUsers.plus(report.otherUsers);
        }
        return new TrafficReport(clients, otherClients, otherUsers);
    }

    /** Turns sums into rates. */
    public TrafficReport perSecond(long spanMs) {
        double factor = 1_000.0 / Math.max(1, spanMs);
        return new TrafficReport(times(clients, factor), times(otherClients, factor), otherUsers.times(factor));
    }

    private static <S> Map<S, TrafficAmount> times(Map<S, TrafficAmount> amounts, double factor) {
        Map<S, TrafficAmount> products = new LinkedHashMap<>(amounts);
        products.replaceAll((source, amount) -> amount.times(factor));
        return products;
    }

    /** Leaves out the traffic of all other users. */
    public TrafficReport ofUser(String user) {
        Map<ClientName, TrafficAmount> own = new LinkedHashMap<>(clients);
        own.keySet().removeIf(client -> !client.user().equals(user));
        TrafficAmount rest = otherClients.get(user);
        return new TrafficReport(own, rest == null ? Map.of() : Map.of(user, rest), TrafficAmount.NONE);
    }

    /**
     * Shortens the report, and keeps its total. It then names the {@code max} largest clients, their users, and the
     * {@code max} largest users. Each named user keeps the user's whole traffic.
     */
    public TrafficReport largest(int max) {
        TrafficAmount total = total();
        Map<ClientName, TrafficAmount> named = new LinkedHashMap<>();
        largestFirst(clients, total).stream().limit(max).forEach(client -> named.put(client, clients.get(client)));
        Map<String, TrafficAmount> rest = new LinkedHashMap<>(otherClients);
        clients.forEach((client, amount) -> {
            if (!named.containsKey(client)) {
                rest.merge(client.user(), amount, TrafficAmount::plus);
            }
        });
        Set<String> users = new LinkedHashSet<>();
        largestFirst(users(), total).stream().limit(max).forEach(users::add);
        named.keySet().forEach(client -> users.add(client.user()));
        TrafficAmount unnamed = rest.entrySet().stream()
                .filter(user -> !users.contains(user.getKey()))
                .map(Map.Entry::getValue)
                .reduce(otherUsers, TrafficAmount::plus);
        rest.keySet().retainAll(users);
        return new TrafficReport(named, rest, unnamed);
    }

    /** Sorts users or clients by their {@linkplain TrafficAmount#shareOf share} of {@code total}. */
    public static <S> List<S> largestFirst(Map<S, TrafficAmount> amounts, TrafficAmount total) {
        return amounts.entrySet().stream()
                .sorted(Comparator.comparingDouble(source -> -source.getValue().shareOf(total)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
