package io.ottla.broker.backup.save;

import io.ottla.broker.backup.format.SavedAccess;
import io.ottla.broker.backup.job.LastingException;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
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
import java.util.function.IntFunction;

/** Asks the questions that a backup can do without, since a cluster may be too old or may forbid them. */
record Offers(BrokerCalls brokers, ApiVersionsResponse versions) {
    static Offers of(BrokerCalls brokers) throws IOException {
        return new Offers(brokers, Nodes.versions(brokers));
    }

    /** Empty if the cluster lacks this version of the API, or refuses for good. */
    <T> Optional<T> ask(ApiKey api, int version, BrokerCalls.Question<Reply<T>> question) throws IOException {
        if (versions.apiKeys().stream().noneMatch(each -> each.apiKey() == api.id() && each.maxVersion() >= version)) {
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
                                .toList()));
    }

    private static Reply<List<Acl>> acls(BrokerCalls brokers) throws IOException {
        Reply<List<Acl>> reply = Acls.all(brokers);
        return reply.error() == ErrorCode.SECURITY_DISABLED ? Reply.of(List.of(), ErrorCode.NONE.code(), null) : reply;
    }

    /** The producers that are known to have asked for no commit yet. */
    Set<Long> undecidedProducers() throws IOException {
        return Set.copyOf(askAll(ApiKey.LIST_TRANSACTIONS, id -> calls -> Transactions.undecidedProducers(calls, id)));
    }

    /** The size of each partition's largest replica, where it is known. */
    Map<TopicPartition, Long> sizesOf(List<TopicPartition> partitions) throws IOException {
        return partitions.isEmpty()
                ? Map.of()
                : Nodes.sizes(askAll(ApiKey.DESCRIBE_LOG_DIRS, id -> calls -> Nodes.folders(calls, id, partitions)));
    }

    private <T> List<T> askAll(ApiKey api, IntFunction<BrokerCalls.Question<Reply<List<T>>>> question)
            throws IOException {
        List<T> all = new ArrayList<>();
        for (var broker : Topics.none(brokers).brokers()) {
            try {
                ask(api, 0, question.apply(broker.nodeId())).ifPresent(all::addAll);
            } catch (IOException silent) {
                // Each answer only saves time or space.
            }
        }
        return all;
    }
}
