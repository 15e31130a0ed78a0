package io.ottla.broker.status.hot;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.status.traffic.TrafficField;
import io.ottla.broker.text.LogText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The users and clients with the most traffic in the last seconds, over all brokers and topics. All amounts are rates.
 *
 * @param users the largest first
 * @param otherUsers the traffic of the users that are not listed
 * @param hasAllUsers false if the user who asks may see only the user's own traffic
 * @param missingBrokers the brokers that do not count, or have not responded
 */
public record ClusterTraffic(
        List<User> users, TrafficAmount otherUsers, boolean hasAllUsers, List<Integer> missingBrokers) {
    private static final int CLIENTS_MAX = 10;

    /**
     * @param rates of all clients of this user
     * @param clients those among the largest of the cluster, the largest first
     * @param otherClients the user's traffic that is not in {@code clients}
     */
    public record User(String name, TrafficAmount rates, List<Client> clients, TrafficAmount otherClients) {}

    public record Client(String clientId, TrafficAmount rates) {}

    /** Returns empty if no broker counts. */
    static Optional<ClusterTraffic> ask(BrokerCalls brokers, List<Integer> brokerIds) {
        Map<Integer, TrafficField> fields = new TreeMap<>();
        brokers.visitEach(
                        brokerIds, id -> TrafficField.in(Nodes.ownFields(brokers.preferring(id), TrafficField.WANTED)))
                .answers()
                .forEach((id, field) -> field.ifPresent(present -> fields.put(id, present)));
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        TrafficReport rates = TrafficReport.sum(
                        fields.values().stream().map(TrafficField::rates).toList())
                .largest(CLIENTS_MAX);
        return Optional.of(new ClusterTraffic(
                usersIn(rates),
                rates.otherUsers(),
                fields.values().stream().allMatch(TrafficField::hasAllUsers),
                brokerIds.stream()
                        .filter(id -> !fields.containsKey(id))
                        .sorted()
                        .toList()));
    }

    private static List<User> usersIn(TrafficReport rates) {
        Map<String, TrafficAmount> users = rates.users();
        List<ClientName> clients = TrafficReport.largestFirst(rates.clients(), rates.total());
        return TrafficReport.largestFirst(users, rates.total()).stream()
                .map(user -> new User(
                        LogText.printable(user),
                        users.get(user),
                        clients.stream()
                                .filter(client -> client.user().equals(user))
                                .map(client -> new Client(
                                        client.clientId(), rates.clients().get(client)))
                                .toList(),
                        rates.otherClients().getOrDefault(user, TrafficAmount.NONE)))
                .toList();
    }
}
