package io.ottla.broker.cli.listing;

import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.use.ClusterUse;
import io.ottla.broker.status.use.Use;
import io.ottla.broker.status.use.UseField;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** The size of each topic, and its last write and read, as far as the brokers tell them. */
public final class TopicUsage {
    /** A silent broker delays the list by this time. */
    public static final int ANSWER_TIMEOUT_MS = 5_000;

    private final ConcurrentMap<Integer, Map<TopicPartition, Long>> sizes = new ConcurrentHashMap<>();
    private final ConcurrentMap<Integer, String> failures = new ConcurrentHashMap<>();
    private final ClusterUse uses;

    /** Asks all running brokers at once. */
    public TopicUsage(BrokerCalls client, Connector connector) throws IOException {
        boolean seesSizes = seesCluster(client);
        Queue<UseField> answers = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var broker : Topics.none(client).brokers()) {
                var address = new PeerAddress(broker.host(), broker.port());
                threads.execute(() -> {
                    try {
                        connector
                                .askAny(List.of(address), one -> ask(one, broker.nodeId(), seesSizes))
                                .ifPresent(answers::add);
                    } catch (IOException e) {
                        failures.put(broker.nodeId(), e.getMessage());
                    }
                });
            }
        }
        uses = new ClusterUse(answers);
    }

    /** A broker would log the refusal of a question for sizes. */
    private static boolean seesCluster(BrokerCalls client) throws IOException {
        try {
            return (Nodes.registered(client, true).value().clusterAuthorizedOperations()
                            & (1 << Operation.DESCRIBE.code()))
                    != 0;
        } catch (MissingApiException oldKafka) {
            return true;
        }
    }

    private Optional<UseField> ask(BrokerConnection broker, int id, boolean seesSizes) throws IOException {
        if (seesSizes) {
            sizes.put(id, Nodes.sizes(Nodes.folders(broker, id, null).value()));
        }
        return broker.offered(ApiKey.DESCRIBE_CLUSTER).isEmpty()
                ? Optional.empty()
                : UseField.ask(broker, ClientClock.REAL);
    }

    /** The reason why a running broker has not answered, if there is such a broker. */
    public Optional<String> failure() {
        return new TreeMap<>(failures).values().stream().findFirst();
    }

    /** The local size of one replica of each partition; -1 unless all leaders have told it. */
    long sizeOf(MetadataResponseTopic topic) {
        long sum = 0;
        for (LedPartition partition : LedPartition.allOf(topic)) {
            Long bytes = sizes.getOrDefault(partition.leader(), Map.of()).get(partition.partition());
            if (bytes == null) {
                return -1;
            }
            sum += bytes;
        }
        return sum;
    }

    public Use useOf(MetadataResponseTopic topic) {
        return uses.of(
                topic.topicId(),
                topic.partitions().stream()
                        .flatMap(one -> one.replicaNodes().stream())
                        .collect(Collectors.toSet()));
    }
}
