package io.ottla.broker.cli.move;

import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.move.StoreCheck.RemotePart;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks the leaders of tiered partitions which of their records are in the store only. */
public record TierSurvey(ClientSecurity security, ClusterSurvey.Result cluster) {
    private static final int CONSUMER = -1;
    private static final long EARLIEST = -2;
    private static final long EARLIEST_LOCAL = -4;

    /** Leaves out partitions without a leader that answers, which are obstacles anyway. */
    public List<RemotePart> ofReplicasOn(int brokerId) throws IOException {
        Set<String> tiered = cluster.facts().topics().stream()
                .filter(ClusterFacts.Topic::isTiered)
                .map(ClusterFacts.Topic::name)
                .collect(Collectors.toSet());
        MetadataResponse metadata = cluster.health().metadata();
        List<RemotePart> parts = new ArrayList<>();
        for (var leader : metadata.brokers()) {
            List<RemotePartition> led = metadata.topics().stream()
                    .filter(topic -> tiered.contains(topic.name()))
                    .flatMap(topic -> topic.partitions().stream()
                            .filter(each -> each.leaderId() == leader.nodeId())
                            .filter(each -> each.replicaNodes().contains(brokerId))
                            .map(each -> new RemotePartition(topic.name(), topic.topicId(), each.partitionIndex())))
                    .toList();
            if (!led.isEmpty() && !cluster.health().silent().containsKey(leader.nodeId())) {
                parts.addAll(new Connector(security)
                        .askAny(List.of(new Endpoint(leader.host(), leader.port())), broker -> parts(broker, led)));
            }
        }
        return parts;
    }

    private static List<RemotePart> parts(BrokerConnection broker, List<RemotePartition> led) throws IOException {
        List<RemotePart> parts = new ArrayList<>();
        for (RemotePartition partition : led) {
            // In this order, retention between the two requests cannot make local records look like remote ones.
            long localStartOffset = offset(broker, partition, EARLIEST_LOCAL);
            long logStartOffset = offset(broker, partition, EARLIEST);
            parts.add(new RemotePart(partition, logStartOffset, Math.max(logStartOffset, localStartOffset)));
        }
        return parts;
    }

    private static long offset(BrokerConnection broker, RemotePartition partition, long which) throws IOException {
        ListOffsetsRequest request = new ListOffsetsRequest()
                .replicaId(CONSUMER)
                .topics(List.of(new ListOffsetsTopic()
                        .name(partition.topic())
                        .partitions(List.of(new ListOffsetsPartition()
                                .partitionIndex(partition.partition())
                                .timestamp(which)))));
        var answer = broker.ask(ApiKey.LIST_OFFSETS, request, ListOffsetsResponse::read)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            throw new IOException("it answers " + ErrorCode.forCode(answer.errorCode()) + " for the offsets of "
                    + partition.topic() + "-" + partition.partition());
        }
        return answer.offset();
    }
}
