package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The properties of a member of a consumer group, and its subscription. Immutable.
 *
 * @param instanceId the {@code group.instance.id} of a static member; empty for other members
 * @param clientHost the client's address
 * @param topicRegex matches further topics besides {@code topicNames}; empty for none
 * @param rebalanceTimeoutMs how long the member may take to give up partitions; -1 if unknown
 * @param serverAssignor the assignor that the member prefers
 * @param classic the assignors that a member with the classic protocol supports; empty for the consumer protocol
 */
public record MemberMetadata(
        Optional<String> instanceId,
        Optional<String> rackId,
        String clientId,
        String clientHost,
        SortedSet<String> topicNames,
        String topicRegex,
        int rebalanceTimeoutMs,
        Optional<String> serverAssignor,
        Optional<ClassicProtocols> classic) {

    /** The metadata of a member before its first request. */
    public static final MemberMetadata NOTHING = new MemberMetadata(
            Optional.empty(),
            Optional.empty(),
            "",
            "",
            Collections.emptySortedSet(),
            "",
            -1,
            Optional.empty(),
            Optional.empty());

    public MemberMetadata {
        topicNames = Collections.unmodifiableSortedSet(topicNames);
    }

    public boolean hasRegex() {
        return !topicRegex.isEmpty();
    }

    /** A copy with all fields that the heartbeat sets. The member then uses the consumer protocol. */
    public MemberMetadata updatedBy(ConsumerGroupHeartbeatRequest heartbeat, Caller caller) {
        List<String> names = heartbeat.subscribedTopicNames();
        return new MemberMetadata(
                Optional.ofNullable(heartbeat.instanceId()).or(() -> instanceId),
                Optional.ofNullable(heartbeat.rackId()).or(() -> rackId),
                clientIdOf(caller),
                caller.clientHost(),
                names == null ? topicNames : new TreeSet<>(names),
                heartbeat.subscribedTopicRegex() == null ? topicRegex : heartbeat.subscribedTopicRegex(),
                heartbeat.rebalanceTimeoutMs() == -1 ? rebalanceTimeoutMs : heartbeat.rebalanceTimeoutMs(),
                Optional.ofNullable(heartbeat.serverAssignor()).or(() -> serverAssignor),
                Optional.empty());
    }

    /** The caller's client id, or an empty text if it has none. */
    public static String clientIdOf(Caller caller) {
        return caller.clientId() == null ? "" : caller.clientId();
    }

    static MemberMetadata read(ConsumerGroupMemberMetadataValue stored) {
        return new MemberMetadata(
                Optional.ofNullable(stored.instanceId()),
                Optional.ofNullable(stored.rackId()),
                stored.clientId(),
                stored.clientHost(),
                new TreeSet<>(stored.subscribedTopicNames()),
                stored.subscribedTopicRegex() == null ? "" : stored.subscribedTopicRegex(),
                stored.rebalanceTimeoutMs(),
                Optional.ofNullable(stored.serverAssignor()),
                Optional.ofNullable(stored.classicMemberMetadata()).map(ClassicProtocols::read));
    }

    public ConsumerGroupMemberMetadataValue toStored() {
        return new ConsumerGroupMemberMetadataValue()
                .instanceId(instanceId.orElse(null))
                .rackId(rackId.orElse(null))
                .clientId(clientId)
                .clientHost(clientHost)
                .subscribedTopicNames(new ArrayList<>(topicNames))
                .subscribedTopicRegex(topicRegex)
                .rebalanceTimeoutMs(rebalanceTimeoutMs)
                .serverAssignor(serverAssignor.orElse(null))
                .classicMemberMetadata(classic.map(ClassicProtocols::toStored).orElse(null));
    }
}
