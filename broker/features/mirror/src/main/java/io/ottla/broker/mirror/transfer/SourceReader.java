package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads the settings of a live cluster's topics. Each broker tells its own defaults, and a mistyped one would delete or
 * compact the records of the copy. So two brokers have to agree, key by key.
 *
 * @param metadata of all topics
 */
public record SourceReader(BrokerCalls brokers, MetadataResponse metadata) {

    /** An answer has all keys of each topic, which takes much heap. */
    private static final int TOPICS_OF_REQUEST_MAX = 200;

    /** Takes one result at a time, so that a large cluster fits into the heap. */
    public interface Sink<T> {
        void take(Reply<T> reply) throws IOException;
    }

    /** A partition has more replicas while it moves. */
    public static int replicasOf(MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .mapToInt(each -> each.replicaNodes().size())
                .min()
                .orElse(1);
    }

    /** Gives the sink a reply for each topic. It has the name also after an error. */
    public void topics(Collection<String> names, Sink<SourceTopic> sink) throws IOException {
        Set<Integer> answering = new TreeSet<>();
        metadata.brokers().forEach(broker -> answering.add(broker.nodeId()));
        // Brokers that are down are known only as replicas.
        int votesMin =
                answering.size() > 1 || metadata.topics().stream().anyMatch(topic -> replicasOf(topic) > 1) ? 2 : 1;
        for (List<String> some : Parts.ofAtMost(TOPICS_OF_REQUEST_MAX, List.copyOf(names))) {
            Collection<Reply<SourceTopic>> replies;
            try {
                replies = poll(some, answering, votesMin);
            } catch (IOException failure) {
                SourceApis.rethrowUnlessLacking(brokers, ApiKey.DESCRIBE_CONFIGS, failure);
                replies = some.stream()
                        .map(name -> Reply.of(SourceTopic.untold(name), ErrorCode.NONE.code(), null))
                        .toList();
            }
            for (Reply<SourceTopic> reply : replies) {
                sink.take(
                        Redpanda.isTopic(metadata, reply.value())
                                ? reply.with(Redpanda.translate(reply.value()))
                                : reply);
            }
        }
    }

    /** Asks one broker after the other, until they agree. A silent one leaves {@code answering}. */
    private Collection<Reply<SourceTopic>> poll(List<String> names, Set<Integer> answering, int votesMin)
            throws IOException {
        Map<String, Reply<SourceTopic>> replies = new TreeMap<>();
        Map<String, List<SourceTopic>> answers = new HashMap<>();
        Set<String> open = new TreeSet<>(names);
        IOException failure = new IOException("no broker tells the settings of all topics");
        for (int brokerId : List.copyOf(answering)) {
            try {
                var resources = open.stream().map(ConfigResource::topic).toList();
                for (var reply : Configs.describe(brokers.preferring(brokerId), resources, null)) {
                    SourceTopic told = SourceTopic.of(reply.value());
                    replies.putIfAbsent(told.name(), reply.with(told));
                    if (reply.isOk()) {
                        List<SourceTopic> votes = answers.computeIfAbsent(told.name(), first -> new ArrayList<>());
                        votes.add(told);
                        SourceTopic agreed = agreed(votes, votesMin);
                        replies.put(told.name(), reply.with(agreed));
                        if (agreed.unconfirmed().isEmpty()
                                && winner(votes, SourceTopic::own, votesMin).isPresent()) {
                            open.remove(told.name());
                        }
                    } else if (reply.isForbidden()) {
                        open.remove(told.name());
                    }
                }
            } catch (IOException silent) {
                answering.remove(brokerId);
                failure = silent;
            }
        }
        if (!replies.keySet().containsAll(names)) {
            throw failure;
        }
        return replies.values();
    }

    /** The topic's own settings are voted on too, since a broker's metadata may be outdated. */
    private static SourceTopic agreed(List<SourceTopic> votes, int votesMin) {
        SourceTopic base = winner(votes, SourceTopic::own, votesMin).orElse(votes.getFirst());
        var agreed = new SourceTopic(base.name(), base.own(), new TreeMap<>(), new TreeSet<>());
        for (String key : base.defaults().keySet()) {
            Optional<SourceTopic> winner = winner(votes, vote -> vote.defaults().get(key), votesMin);
            agreed.defaults().put(key, winner.orElse(base).defaults().get(key));
            if (winner.isEmpty()) {
                agreed.unconfirmed().add(key);
            }
        }
        return agreed;
    }

    private static Optional<SourceTopic> winner(
            List<SourceTopic> votes, Function<SourceTopic, Object> part, int votesMin) {
        List<Object> parts = votes.stream().map(part).filter(Objects::nonNull).toList();
        return votes.stream()
                .filter(vote -> Collections.frequency(parts, part.apply(vote)) >= votesMin)
                .findFirst();
    }
}
