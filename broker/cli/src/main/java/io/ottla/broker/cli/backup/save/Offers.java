package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.peer.client.Transactions;
import io.ottla.controller.access.Acl;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ApiVersionsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Asks the questions that a backup can do without, since a cluster may be too old or may forbid them. */
record Offers(BrokerCalls brokers, ApiVersionsResponse versions) {
    private static final String TRANSACTIONS = "__transaction_state";

    static Offers of(BrokerCalls brokers) throws IOException {
        return new Offers(brokers, Nodes.versions(brokers));
    }

    boolean has(ApiKey api, int version) {
        return versions.apiKeys().stream().anyMatch(each -> each.apiKey() == api.id() && each.maxVersion() >= version);
    }

    /** Empty if the cluster lacks this version of the API, or refuses for good. */
    <T> Optional<T> ask(ApiKey api, int version, BrokerCalls.Question<Reply<T>> question) throws IOException {
        if (!has(api, version)) {
            return Optional.empty();
        }
        try {
            return Optional.of(LastingException.check("ask " + api.apiName(), question.ask(brokers)));
        } catch (LastingException refused) {
            return Optional.empty();
        }
    }

    SavedAccess access() throws IOException {
        return new SavedAccess(
                ask(ApiKey.DESCRIBE_ACLS, 1, Offers::acls),
                ask(ApiKey.DESCRIBE_CLIENT_QUOTAS, 0, Quotas::all)
                        .map(all -> all.entrySet().stream()
                                .map(each -> new Quotas.Change(each.getKey(), each.getValue(), Set.of()))
                                .toList()),
                has(ApiKey.DESCRIBE_CLUSTER, 0)
                        ? TeamReport.ask(brokers, TeamReport.Detail.LIMITS)
                                .orElse(TeamReport.EMPTY)
                                .teams()
                        : List.of());
    }

    private static Reply<List<Acl>> acls(BrokerCalls brokers) throws IOException {
        Reply<List<Acl>> reply = Acls.all(brokers);
        return reply.error() == ErrorCode.SECURITY_DISABLED ? Reply.of(List.of(), ErrorCode.NONE.code(), null) : reply;
    }

    /** The producers that are known to have asked for no commit yet. */
    Set<Long> undecidedProducers() throws IOException {
        return Set.copyOf(askAll(
                informedBrokers(),
                ApiKey.LIST_TRANSACTIONS,
                id -> calls -> Transactions.undecidedProducers(calls, id)));
    }

    /** The brokers that know the latest coordinators. A deposed one lists transactions that its successor has committed. */
    private List<Integer> informedBrokers() throws IOException {
        // Epochs only grow, so the latest metadata has the highest sum.
        TreeMap<Long, List<Integer>> byEpochs = new TreeMap<>();
        for (int id : brokerIds()) {
            try {
                long epochs = Topics.all(brokers.preferring(id)).topics().stream()
                        .filter(topic -> topic.name().equals(TRANSACTIONS))
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToLong(partition -> partition.leaderEpoch())
                        .sum();
                byEpochs.computeIfAbsent(epochs, first -> new ArrayList<>()).add(id);
            } catch (IOException silent) {
                // The run waits for the markers of its transactions instead.
            }
        }
        return byEpochs.isEmpty() ? List.of() : byEpochs.lastEntry().getValue();
    }

    private List<Integer> brokerIds() throws IOException {
        return Topics.none(brokers).brokers().stream()
                .map(broker -> broker.nodeId())
                .toList();
    }

    /** The size of each partition's largest replica, where it is known. */
    Map<TopicPartition, Long> sizesOf(List<TopicPartition> partitions) throws IOException {
        return partitions.isEmpty()
                ? Map.of()
                : Nodes.sizes(askAll(
                        brokerIds(), ApiKey.DESCRIBE_LOG_DIRS, id -> calls -> Nodes.folders(calls, id, partitions)));
    }

    private <T> List<T> askAll(
            List<Integer> ids, ApiKey api, IntFunction<BrokerCalls.Question<Reply<List<T>>>> question) {
        List<T> all = new ArrayList<>();
        for (int id : ids) {
            try {
                ask(api, 0, question.apply(id)).ifPresent(all::addAll);
            } catch (IOException silent) {
                // Each answer only saves time or space.
            }
        }
        return all;
    }
}
