package io.ottla.broker.peer.client;

import io.ottla.controller.decide.TopicNames;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the brokers, their data folders, and the controllers. */
public final class Nodes {
    private static final int FIRST_VERSION_WITH_FENCED = 2;

    private Nodes() {}

    /** @param isFuture true for the copy that a move to another folder makes */
    public record Log(TopicPartition partition, long bytes, boolean isFuture) {}

    /** The versions of a broker's APIs, and the levels of the cluster's features. */
    public static ApiVersionsResponse versions(BrokerCalls brokers) throws IOException {
        var request = new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1");
        return brokers.ask(BrokerCalls.ANY, request, ApiVersionsResponse.class);
    }

    /**
     * Lists the registered brokers. Before Kafka 4.0, those that are down are missing.
     *
     * @param withRights also asks what the user may do with the cluster
     */
    public static Reply<DescribeClusterResponse> registered(BrokerCalls brokers, boolean withRights)
            throws IOException {
        IntFunction<ApiMessage> request = version -> new DescribeClusterRequest()
                .includeClusterAuthorizedOperations(withRights)
                .includeFencedBrokers(version >= FIRST_VERSION_WITH_FENCED);
        var answer = (DescribeClusterResponse)
                brokers.send(BrokerCalls.ANY, new BrokerCalls.Call(ApiKey.DESCRIBE_CLUSTER, request, true));
        return Reply.of(answer, answer.errorCode(), answer.errorMessage());
    }

    /** Sends tagged fields of Ottla's own with DescribeCluster, and returns those of the answer. */
    public static List<RawTaggedField> ownFields(BrokerCalls broker, List<RawTaggedField> wanted) throws IOException {
        var request = new DescribeClusterRequest().unknownTaggedFields(wanted);
        return broker.ask(BrokerCalls.ANY, request, DescribeClusterResponse.class)
                .unknownTaggedFields();
    }

    /** @param logs the partitions whose sizes are wanted; null for all */
    public static Reply<List<DescribeLogDirsResult>> folders(
            BrokerCalls brokers, int brokerId, Collection<TopicPartition> logs) throws IOException {
        return folders(brokers, brokerId, logs, List.of());
    }

    /** Describes all logs of a broker, and asks for the {@link LeaderLoad}. */
    public static Reply<List<DescribeLogDirsResult>> foldersWithLoad(BrokerCalls brokers, int brokerId)
            throws IOException {
        return folders(brokers, brokerId, null, LeaderLoad.WANTED);
    }

    private static Reply<List<DescribeLogDirsResult>> folders(
            BrokerCalls brokers, int brokerId, Collection<TopicPartition> logs, List<RawTaggedField> questions)
            throws IOException {
        if (brokers.rights().hidesCluster()) {
            return Reply.of(List.of(), ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), null);
        }
        BiFunction<String, List<Integer>, DescribableLogDirTopic> topic =
                (name, own) -> new DescribableLogDirTopic().topic(name).partitions(own);
        var topics = logs == null ? null : Parts.byTopic(logs, TopicPartition::partition, topic);
        IntFunction<ApiMessage> request = version -> new DescribeLogDirsRequest()
                .topics(topics)
                .unknownTaggedFields(ApiKey.DESCRIBE_LOG_DIRS.isFlexible(version) ? questions : List.of());
        var answer = (DescribeLogDirsResponse)
                brokers.send(brokerId, new BrokerCalls.Call(ApiKey.DESCRIBE_LOG_DIRS, request, true));
        return Reply.of(answer.results(), answer.errorCode(), null);
    }

    public static Stream<Log> logs(List<DescribeLogDirsResult> folders) {
        return folders.stream()
                .flatMap(folder -> folder.topics().stream())
                .flatMap(topic -> topic.partitions().stream()
                        .map(log -> new Log(
                                new TopicPartition(topic.name(), log.partitionIndex()),
                                log.partitionSize(),
                                log.isFutureKey())));
    }

    /** The size of each partition on one broker. Of two copies, the larger counts. */
    public static Map<TopicPartition, Long> sizes(List<DescribeLogDirsResult> folders) {
        return logs(folders).collect(Collectors.toMap(Log::partition, Log::bytes, Math::max));
    }

    /** The active controller's view of the metadata log. The broker waits for a controller if there is none. */
    public static DescribeQuorumResponse quorum(BrokerCalls brokers) throws IOException {
        return quorum(brokers, List.of());
    }

    private static DescribeQuorumResponse quorum(BrokerCalls brokers, List<RawTaggedField> questions)
            throws IOException {
        var log = new DescribeQuorumRequest.TopicData()
                .topicName(TopicNames.METADATA_LOG)
                .partitions(List.of(new DescribeQuorumRequest.PartitionData().partitionIndex(0)));
        return brokers.ask(
                BrokerCalls.ANY,
                new DescribeQuorumRequest().topics(List.of(log)).unknownTaggedFields(questions),
                DescribeQuorumResponse.class);
    }

    /** Like {@link #quorum}, but empty if no active controller answers in time. */
    public static Reply<Optional<DescribeQuorumResponse.PartitionData>> activeQuorum(
            BrokerCalls brokers, RawTaggedField... questions) throws IOException {
        if (brokers.rights().hidesCluster()) {
            return Reply.of(Optional.empty(), ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), null);
        }
        try {
            DescribeQuorumResponse answer = quorum(brokers, List.of(questions));
            var active = answer.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(log -> log.errorCode() == ErrorCode.NONE.code() && log.leaderId() >= 0)
                    .findFirst();
            return Reply.of(active, answer.errorCode(), answer.errorMessage());
        } catch (SocketTimeoutException brokerWaitsForController) {
            return Reply.of(Optional.empty(), ErrorCode.REQUEST_TIMED_OUT.code(), null);
        }
    }
}
