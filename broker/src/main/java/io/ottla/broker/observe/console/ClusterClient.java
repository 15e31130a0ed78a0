package io.ottla.broker.observe.console;

import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Message;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * A client of the whole cluster. It gets the metadata from the console's own broker, and connects to another broker at
 * the first request to that broker. For use by one thread.
 */
final class ClusterClient implements AutoCloseable {
    /** The timestamp that stands for the first offset, in ListOffsets. */
    static final long EARLIEST = -2;
    /** The timestamp that stands for the offset after the last record. */
    static final long LATEST = -1;

    /** A larger request would keep other clients on the same I/O loop waiting. */
    private static final int PARTITIONS_OF_REQUEST_MAX = 2_000;

    private static final int LIST_OFFSETS_TIMEOUT_MS = 5_000;

    static final int ANSWER_TIMEOUT_MS = 15_000;

    private final Home home;
    private final int answerTimeoutMs;
    private final Map<Integer, BrokerConnection> connections = new HashMap<>();
    private MetadataResponse metadata = new MetadataResponse();

    /**
     * The broker that the console belongs to.
     *
     * @param address where the broker's listener is bound. This machine might not reach the advertised address
     * @param answerBytes counts the bytes that this broker sends to the console. They are not shown as clients' traffic
     * @param tls the encryption of all connections to brokers, if any
     * @param login the login on all connections to brokers, if they need one
     * @param isLoginRefused set when this broker refuses the login
     */
    record Home(
            int brokerId,
            InetSocketAddress address,
            LongAdder answerBytes,
            Optional<TlsSockets> tls,
            Optional<ClientLogin> login,
            AtomicBoolean isLoginRefused) {

        /** A broker at which no user has logged in. */
        Home(int brokerId, InetSocketAddress address, LongAdder answerBytes, Optional<TlsSockets> tls) {
            this(brokerId, address, answerBytes, tls, Optional.empty(), new AtomicBoolean());
        }

        /** A broker without TLS and logins. */
        Home(int brokerId, InetSocketAddress address, LongAdder answerBytes) {
            this(brokerId, address, answerBytes, Optional.empty());
        }

        Home as(ClientLogin user) {
            return new Home(brokerId, address, answerBytes, tls, Optional.of(user), new AtomicBoolean());
        }
    }

    ClusterClient(Home home) {
        this(home, ANSWER_TIMEOUT_MS);
    }

    /** @param answerTimeoutMs the longest wait for an answer of a broker */
    ClusterClient(Home home, int answerTimeoutMs) {
        this.home = home;
        this.answerTimeoutMs = answerTimeoutMs;
    }

    Home home() {
        return home;
    }

    /** Asks for all brokers, and for all topics. */
    MetadataResponse learnAll() throws IOException {
        return learn(new MetadataRequest().topics(null));
    }

    /** Asks for all brokers and one topic, without creating it. */
    MetadataResponse.MetadataResponseTopic learn(String topic) throws IOException, Refusal {
        MetadataRequest request =
                new MetadataRequest().topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)));
        MetadataResponse.MetadataResponseTopic found = learn(request).topics().getFirst();
        if (found.errorCode() != ErrorCode.NONE.code()) {
            throw Refusal.of(404, "topic " + topic, found.errorCode());
        }
        return found;
    }

    private MetadataResponse learn(MetadataRequest request) throws IOException {
        metadata = ask(home.brokerId(), ApiKey.METADATA, request.allowAutoTopicCreation(false), MetadataResponse::read);
        return metadata;
    }

    /**
     * Asks a broker. The request must not change anything, because it may be sent twice. This happens when an old
     * connection has broken.
     *
     * @throws IOException when the broker cannot be reached or does not answer
     */
    <R> R ask(int brokerId, ApiKey api, Message request, BrokerConnection.Body<R> body) throws IOException {
        boolean mayHaveBroken = connections.containsKey(brokerId);
        try {
            return askOnce(brokerId, api, request, body);
        } catch (IOException e) {
            if (!mayHaveBroken) {
                throw e;
            }
            return askOnce(brokerId, api, request, body);
        }
    }

    /** Sends a request that may change something. After an exception, the change may have happened or not. */
    <R> R askOnce(int brokerId, ApiKey api, Message request, BrokerConnection.Body<R> body) throws IOException {
        BrokerConnection connection = connections.get(brokerId);
        if (connection == null) {
            connection = brokerId == home.brokerId()
                    ? BrokerConnection.toHome(home, answerTimeoutMs)
                    : BrokerConnection.toOther(home, addressOf(brokerId), answerTimeoutMs);
            connections.put(brokerId, connection);
        }
        try {
            return connection.ask(api, request, body);
        } catch (IOException e) {
            connections.remove(brokerId);
            connection.close();
            throw e;
        }
    }

    private InetSocketAddress addressOf(int brokerId) throws IOException {
        for (MetadataResponse.MetadataResponseBroker broker : metadata.brokers()) {
            if (broker.nodeId() == brokerId) {
                return new InetSocketAddress(broker.host(), broker.port());
            }
        }
        throw new IOException("broker " + brokerId + " is not running");
    }

    /**
     * Finds an offset of each partition.
     *
     * @param leaders for the id of each broker, the partitions that it leads
     * @param timestamp {@link #EARLIEST}, {@link #LATEST}, or a time in milliseconds, to find the first record from
     *     that time on
     * @return the offsets; -1 if all records are older than the time. Partitions with an error are left out
     */
    Map<TopicPartition, Long> offsets(Map<Integer, List<TopicPartition>> leaders, long timestamp) throws IOException {
        Map<TopicPartition, Long> found = new HashMap<>();
        for (Map.Entry<Integer, List<TopicPartition>> led : leaders.entrySet()) {
            List<TopicPartition> partitions = led.getValue();
            for (int from = 0; from < partitions.size(); from += PARTITIONS_OF_REQUEST_MAX) {
                int to = Math.min(partitions.size(), from + PARTITIONS_OF_REQUEST_MAX);
                ListOffsetsRequest request = request(partitions.subList(from, to), timestamp);
                addTo(found, ask(led.getKey(), ApiKey.LIST_OFFSETS, request, ListOffsetsResponse::read));
            }
        }
        return found;
    }

    private static ListOffsetsRequest request(Collection<TopicPartition> partitions, long timestamp) {
        Map<String, List<ListOffsetsRequest.ListOffsetsPartition>> topics = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(partition.topic(), unused -> new ArrayList<>())
                    .add(new ListOffsetsRequest.ListOffsetsPartition()
                            .partitionIndex(partition.partition())
                            .timestamp(timestamp));
        }
        List<ListOffsetsRequest.ListOffsetsTopic> asked = new ArrayList<>();
        topics.forEach((name, wanted) ->
                asked.add(new ListOffsetsRequest.ListOffsetsTopic().name(name).partitions(wanted)));
        return new ListOffsetsRequest().replicaId(-1).topics(asked).timeoutMs(LIST_OFFSETS_TIMEOUT_MS);
    }

    private static void addTo(Map<TopicPartition, Long> found, ListOffsetsResponse answer) {
        for (ListOffsetsResponse.ListOffsetsTopicResponse topic : answer.topics()) {
            for (ListOffsetsResponse.ListOffsetsPartitionResponse partition : topic.partitions()) {
                if (partition.errorCode() == ErrorCode.NONE.code()) {
                    found.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
                }
            }
        }
    }

    @Override
    public void close() {
        connections.values().forEach(BrokerConnection::close);
        connections.clear();
    }
}
