package io.ottla.broker.schemas;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * The brokers that confirm a leader. A deposed leader may still answer, and this node may not know yet of a new topic.
 * But before a newer leader commits a record, {@code min.insync.replicas} of the witnesses know of it. So if all other
 * witnesses and one more know nothing newer, there is no such record.
 *
 * @param needed the number of those that must agree
 */
record Witnesses(List<Integer> ids, int needed) {

    /** @param brokers the number of brokers that a new topic can have replicas on */
    static Witnesses in(ClusterView view, IntSupplier brokers) {
        NodesImage nodes = view.image().nodes();
        PartitionRegistration partition = view.image().topics().partition(SchemaTopic.NAME, 0);
        List<Integer> ids = partition == null
                ? holdersOfNewTopic(nodes)
                : partition.replicas().toList();
        int copies = partition == null
                ? TopicRules.minInSync(TopicRules.replicas(brokers.getAsInt()))
                : Math.min(
                        ids.size(), view.settingsOf(SchemaTopic.NAME, partition).minInSyncReplicas());
        // With one copy, the rule would need all witnesses. The registry must outlast the end of some.
        long fenced = ids.stream()
                .map(nodes::broker)
                .filter(broker -> broker == null || broker.fenced())
                .count();
        return new Witnesses(ids, ids.size() - (int) Math.max(copies - 1, Math.min(fenced, ids.size() / 2)));
    }

    /** Fenced brokers get replicas only where the others are too few. Those that have left for good may be the most. */
    private static List<Integer> holdersOfNewTopic(NodesImage nodes) {
        long active =
                nodes.allBrokers().stream().filter(broker -> !broker.fenced()).count();
        return nodes.allBrokers().stream()
                .sorted(Comparator.comparing(BrokerRegistration::fenced))
                .limit(Math.max(active, TopicRules.REPLICAS_MAX))
                .map(BrokerRegistration::id)
                .toList();
    }

    /** Completes when enough witnesses agree, and fails when too many do not. */
    CompletableFuture<Void> confirm(Leader leader, int ownId, Brokers brokers) {
        CompletableFuture<Void> verdict = new CompletableFuture<>();
        AtomicInteger lacking = new AtomicInteger(needed);
        AtomicInteger spare = new AtomicInteger(ids.size() - needed);
        for (int id : ids) {
            var answer = id == ownId
                    ? CompletableFuture.completedFuture(Optional.<Throwable>empty())
                    : ask(id, leader, brokers);
            var unused = answer.thenAccept(objection -> {
                if (objection.isEmpty() && lacking.decrementAndGet() == 0) {
                    verdict.complete(null);
                } else if (objection.isPresent() && spare.getAndDecrement() == 0) {
                    verdict.completeExceptionally(objection.get());
                }
            });
        }
        return verdict;
    }

    private static CompletableFuture<Optional<Throwable>> ask(int id, Leader leader, Brokers brokers) {
        var request = new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(SchemaTopic.NAME)))
                .allowAutoTopicCreation(false);
        return brokers.send(id, request, MetadataResponse.class)
                .thenApply(response -> objection(id, leader, response.topics().getFirst()))
                .exceptionally(Optional::of);
    }

    private static Optional<Throwable> objection(int id, Leader leader, MetadataResponse.MetadataResponseTopic known) {
        boolean agrees = leader.hasTopic()
                ? known.topicId().equals(leader.topicId())
                        && known.partitions().stream()
                                .anyMatch(one -> one.partitionIndex() == 0 && one.leaderEpoch() <= leader.epoch())
                : known.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code();
        if (agrees) {
            return Optional.empty();
        }
        return Optional.of(
                known.errorCode() == ErrorCode.NONE.code()
                        ? new UnavailableException("broker " + id + " has other metadata for it")
                        : UnavailableException.of(id, ErrorCode.forCode(known.errorCode())));
    }
}
