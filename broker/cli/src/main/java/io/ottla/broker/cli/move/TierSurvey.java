package io.ottla.broker.cli.move;

import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.move.StoreCheck.RemotePart;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks the leaders of tiered partitions which of their records are in the store only. */
public record TierSurvey(ClientSecurity security, ClusterSurvey.Result cluster) {
    /** Leaves out partitions without a leader that answers, which are obstacles anyway. */
    public List<RemotePart> ofReplicasOn(int brokerId) throws IOException {
        Set<String> tiered = cluster.facts().topics().stream()
                .filter(ClusterFacts.Topic::isTiered)
                .map(ClusterFacts.Topic::name)
                .collect(Collectors.toSet());
        MetadataResponse metadata = cluster.metadata();
        List<RemotePart> parts = new ArrayList<>();
        for (var leader : metadata.brokers()) {
            List<RemotePartition> led = metadata.topics().stream()
                    .filter(topic -> tiered.contains(topic.name()))
                    .flatMap(topic -> topic.partitions().stream()
                            .filter(each -> each.leaderId() == leader.nodeId())
                            .filter(each -> each.replicaNodes().contains(brokerId))
                            .map(each -> new RemotePartition(topic.name(), topic.topicId(), each.partitionIndex())))
                    .toList();
            if (!led.isEmpty() && cluster.state().runningIds().contains(leader.nodeId())) {
                parts.addAll(new Connector(security)
                        .askAny(List.of(new PeerAddress(leader.host(), leader.port())), broker -> parts(broker, led)));
            }
        }
        return parts;
    }

    private static List<RemotePart> parts(BrokerConnection broker, List<RemotePartition> led) throws IOException {
        List<RemotePart> parts = new ArrayList<>();
        for (RemotePartition partition : led) {
            // In this order, retention between the two requests cannot make local records look like remote ones.
            long localStartOffset = offset(broker, partition, PartitionReads.EARLIEST_LOCAL);
            long logStartOffset = offset(broker, partition, PartitionReads.EARLIEST);
            parts.add(new RemotePart(partition, logStartOffset, Math.max(logStartOffset, localStartOffset)));
        }
        return parts;
    }

    private static long offset(BrokerConnection broker, RemotePartition partition, long which) throws IOException {
        var name = new TopicPartition(partition.topic(), partition.partition());
        var request = PartitionReads.request(List.of(name), PartitionReads.ANY_EPOCH, which);
        return PartitionReads.offset(broker, BrokerCalls.ANY, request)
                .orThrow(refused -> "it responds with " + refused.error() + " for the offsets of " + name);
    }
}
