package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreatePartitionsRequest;
import io.ottla.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.ottla.wire.message.CreatePartitionsResponse;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest.DeleteTopicState;
import io.ottla.wire.message.DeleteTopicsResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Describes, creates and deletes topics. Each description also lists the running brokers, and none creates a topic. */
public final class Topics {
    /** Among a topic's authorized operations. */
    private static final int READ_BIT = 1 << 3;

    /** A generous guess of the cluster's default, to size requests. */
    private static final int DEFAULT_PARTITIONS_GUESS = 64;

    private Topics() {}

    /** @param partitions -1 for the cluster's default, as with {@code replicas} */
    public record NewTopic(String name, int partitions, int replicas, Map<String, String> configs) {
        public CreatableTopic toMessage() {
            var settings = configs.entrySet().stream()
                    .map(each -> new CreatableTopicConfig().name(each.getKey()).value(each.getValue()));
            return new CreatableTopic()
                    .name(name)
                    .numPartitions(partitions)
                    .replicationFactor((short) replicas)
                    .configs(settings.toList());
        }

        public CreateTopicsRequest request(int timeoutMs) {
            return new CreateTopicsRequest().topics(List.of(toMessage())).timeoutMs(timeoutMs);
        }

        private long metadataRecords() {
            return 1L + configs.size() + (partitions < 0 ? DEFAULT_PARTITIONS_GUESS : partitions);
        }
    }

    public static MetadataResponse all(BrokerCalls brokers) throws IOException {
        return describe(brokers, new MetadataRequest().topics(null));
    }

    /** Asks only for the running brokers. A user's client needs this before it can reach them by their ids. */
    public static MetadataResponse none(BrokerCalls brokers) throws IOException {
        return named(brokers, List.of());
    }

    public static MetadataResponse named(BrokerCalls brokers, Collection<String> names) throws IOException {
        return describe(brokers, request(names));
    }

    /** Describes topics by their ids. Needs version 12 of Metadata, which Kafka has since 3.1. */
    public static MetadataResponse withIds(BrokerCalls brokers, Collection<Uuid> ids) throws IOException {
        return describe(
                brokers,
                new MetadataRequest()
                        .topics(ids.stream()
                                .map(id -> new MetadataRequestTopic().name(null).topicId(id))
                                .toList()));
    }

    /** Also asks what the user may do with each topic. */
    public static MetadataResponse withRights(BrokerCalls brokers, Collection<String> names) throws IOException {
        return describe(brokers, request(names).includeTopicAuthorizedOperations(true));
    }

    /** @param topic from an answer of {@link #withRights} */
    public static boolean mayRead(MetadataResponseTopic topic) {
        return (topic.topicAuthorizedOperations() & READ_BIT) != 0;
    }

    public static Reply<MetadataResponseTopic> one(BrokerCalls brokers, String name) throws IOException {
        MetadataResponseTopic topic = named(brokers, List.of(name)).topics().getFirst();
        return Reply.of(topic, topic.errorCode(), null);
    }

    private static MetadataRequest request(Collection<String> names) {
        return new MetadataRequest()
                .topics(names.stream()
                        .map(name -> new MetadataRequestTopic().name(name))
                        .toList());
    }

    private static MetadataResponse describe(BrokerCalls brokers, MetadataRequest request) throws IOException {
        return brokers.ask(BrokerCalls.ANY, request.allowAutoTopicCreation(false), MetadataResponse.class);
    }

    /** The ids of all topics in a description, by name. */
    public static Map<String, Uuid> ids(MetadataResponse metadata) {
        Map<String, Uuid> ids = new TreeMap<>();
        metadata.topics().forEach(topic -> ids.put(topic.name(), topic.topicId()));
        return ids;
    }

    /** The partitions of all topics in a description. */
    public static Map<TopicPartition, MetadataResponsePartition> partitions(MetadataResponse metadata) {
        Map<TopicPartition, MetadataResponsePartition> partitions = new LinkedHashMap<>();
        for (var topic : metadata.topics()) {
            topic.partitions()
                    .forEach(each -> partitions.put(new TopicPartition(topic.name(), each.partitionIndex()), each));
        }
        return partitions;
    }

    /** @param request for one topic */
    public static Reply<CreatableTopicResult> create(BrokerCalls brokers, CreateTopicsRequest request)
            throws IOException {
        var result = brokers.askOnce(BrokerCalls.ANY, request, CreateTopicsResponse.class)
                .topics()
                .getFirst();
        return Reply.of(result, result.errorCode(), result.errorMessage());
    }

    /** Creates topics in few requests, or only checks them. Returns the replies by name. */
    public static Map<String, Reply<Void>> createAll(
            BrokerCalls brokers, List<NewTopic> topics, int timeoutMs, boolean validateOnly) throws IOException {
        Map<String, Reply<Void>> replies = new LinkedHashMap<>();
        for (List<NewTopic> some : Parts.ofWeight(Parts.RECORDS_OF_REQUEST_MAX, topics, NewTopic::metadataRecords)) {
            var request = new CreateTopicsRequest()
                    .topics(some.stream().map(NewTopic::toMessage).toList())
                    .timeoutMs(timeoutMs)
                    .validateOnly(validateOnly);
            brokers.askOnce(BrokerCalls.ANY, request, CreateTopicsResponse.class)
                    .topics()
                    .forEach(each -> replies.put(each.name(), Reply.of(each.errorCode(), each.errorMessage())));
        }
        return replies;
    }

    /**
     * Adds partitions, or only checks that. Returns the replies by name.
     *
     * @param counts the number of partitions that each topic shall have in all
     */
    public static Map<String, Reply<Void>> grow(
            BrokerCalls brokers, Map<String, Integer> counts, int timeoutMs, boolean validateOnly) throws IOException {
        return grow(brokers, counts, request -> request.timeoutMs(timeoutMs).validateOnly(validateOnly));
    }

    /** @param options completes each request */
    public static Map<String, Reply<Void>> grow(
            BrokerCalls brokers, Map<String, Integer> counts, UnaryOperator<CreatePartitionsRequest> options)
            throws IOException {
        Map<String, Reply<Void>> replies = new LinkedHashMap<>();
        for (List<String> some : Parts.ofWeight(Parts.RECORDS_OF_REQUEST_MAX, counts.keySet(), counts::get)) {
            var topics = some.stream()
                    .map(name -> new CreatePartitionsTopic()
                            .name(name)
                            .count(counts.get(name))
                            .assignments(null));
            var request = options.apply(new CreatePartitionsRequest().topics(topics.toList()));
            brokers.askOnce(BrokerCalls.ANY, request, CreatePartitionsResponse.class)
                    .results()
                    .forEach(each -> replies.put(each.name(), Reply.of(each.errorCode(), each.errorMessage())));
        }
        return replies;
    }

    public static Reply<Void> delete(BrokerCalls brokers, Uuid topicId, int timeoutMs) throws IOException {
        return deleteAll(brokers, List.of(topicId), timeoutMs)
                .values()
                .iterator()
                .next();
    }

    /** Deletes topics in one request, so that coordinators search their groups once for all. Returns the replies by id. */
    public static Map<Uuid, Reply<Void>> deleteAll(BrokerCalls brokers, List<Uuid> ids, int timeoutMs)
            throws IOException {
        var request = new DeleteTopicsRequest()
                .topics(ids.stream()
                        .map(id -> new DeleteTopicState().name(null).topicId(id))
                        .toList())
                .timeoutMs(timeoutMs);
        Map<Uuid, Reply<Void>> replies = new LinkedHashMap<>();
        brokers.askOnce(BrokerCalls.ANY, request, DeleteTopicsResponse.class)
                .responses()
                .forEach(each -> replies.put(each.topicId(), Reply.of(each.errorCode(), each.errorMessage())));
        return replies;
    }
}
