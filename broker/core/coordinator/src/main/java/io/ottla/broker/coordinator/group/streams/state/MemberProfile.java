package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A member's description of itself. Immutable.
 *
 * @param instanceId empty for a dynamic member
 * @param rebalanceTimeoutMs the time within which the member must give up tasks
 * @param endpoint the address at which the member's process answers interactive queries
 */
public record MemberProfile(
        Optional<String> instanceId,
        String clientId,
        String clientHost,
        int rebalanceTimeoutMs,
        Placement placement,
        Optional<Endpoint> endpoint) {
    static final MemberProfile UNKNOWN = new MemberProfile(
            Optional.empty(), "", "", -1, new Placement(-1, "", Optional.empty(), Map.of()), Optional.empty());

    /** The facts on which an assignment may depend. */
    public record Placement(int topologyEpoch, String processId, Optional<String> rackId, Map<String, String> tags) {
        private Placement updatedBy(StreamsGroupHeartbeatRequest request) {
            return new Placement(
                    request.topology() == null
                            ? topologyEpoch
                            : request.topology().epoch(),
                    Objects.requireNonNullElse(request.processId(), processId),
                    Optional.ofNullable(request.rackId()).or(() -> rackId),
                    request.clientTags() == null ? tags : tagsOf(request));
        }

        private static Map<String, String> tagsOf(StreamsGroupHeartbeatRequest request) {
            Map<String, String> sent = new TreeMap<>();
            request.clientTags().forEach(tag -> sent.put(tag.key(), tag.value()));
            return sent;
        }
    }

    public record Endpoint(String host, int port) {}

    /** Applies a heartbeat, which leaves out the fields that have not changed. */
    public MemberProfile updatedBy(StreamsGroupHeartbeatRequest request, GroupCommand.Caller caller) {
        Optional<Endpoint> sent =
                Optional.ofNullable(request.userEndpoint()).map(at -> new Endpoint(at.host(), at.port()));
        return new MemberProfile(
                Optional.ofNullable(request.instanceId()).or(() -> instanceId),
                caller.clientId(),
                caller.clientHost(),
                request.rebalanceTimeoutMs() == -1 ? rebalanceTimeoutMs : request.rebalanceTimeoutMs(),
                placement.updatedBy(request),
                request.memberEpoch() == HeldTasks.JOINING ? sent : sent.or(() -> endpoint));
    }
}
