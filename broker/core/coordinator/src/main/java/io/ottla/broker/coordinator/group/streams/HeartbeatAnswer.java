package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse.Status;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse.TaskIds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Collects the answer to one heartbeat. */
public final class HeartbeatAnswer {
    private static final int FIRST_VERSION_WITH_MISSING_TAGS = 1;
    /** Texts quote names that the client has chosen, and must still fit into a string of the protocol. */
    private static final int TEXT_LENGTH_MAX = 4_000;

    private final StreamsSettings settings;
    private final StreamsGroupHeartbeatResponse response = new StreamsGroupHeartbeatResponse();
    private final Map<StreamsStatus, String> statuses = new LinkedHashMap<>();
    private long newsInMs = Long.MAX_VALUE;

    HeartbeatAnswer(StreamsSettings settings) {
        this.settings = settings;
    }

    public static StreamsGroupHeartbeatResponse refused(Refusal refusal) {
        return new StreamsGroupHeartbeatResponse()
                .errorCode(refusal.error().code())
                .errorMessage(shortened(refusal.message()));
    }

    private static String shortened(String text) {
        return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "...";
    }

    void add(StreamsStatus status, String detail) {
        statuses.put(status, shortened(detail));
    }

    /** Calls the member back after this time, if its next heartbeat would be later. */
    void expectNewsIn(long delayMs) {
        newsInMs = Math.min(newsInMs, delayMs);
    }

    void compareTopologies(int epochOfMember, int epochOfGroup) {
        if (epochOfMember < epochOfGroup) {
            add(
                    StreamsStatus.STALE_TOPOLOGY,
                    "The group's topology has epoch " + epochOfGroup + ", and this member's has epoch " + epochOfMember
                            + ". Update the instance.");
        }
    }

    void compareTags(Set<String> tags, short apiVersion) {
        List<String> missing = settings.requiredTags().stream()
                .filter(tag -> !tags.contains(tag))
                .toList();
        if (!missing.isEmpty() && apiVersion >= FIRST_VERSION_WITH_MISSING_TAGS) {
            add(
                    StreamsStatus.MISSING_CLIENT_TAGS,
                    "Missing required client tags for rack-aware standby assignment: " + missing
                            + ". Set client.tag.<name> for each.");
        }
    }

    void assign(Tasks tasks) {
        BiFunction<String, List<Integer>, TaskIds> entry =
                (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
        response.activeTasks(tasks.list(TaskRole.ACTIVE, entry))
                .standbyTasks(tasks.list(TaskRole.STANDBY, entry))
                .warmupTasks(tasks.list(TaskRole.WARMUP, entry));
    }

    void askForGraph() {
        response.topologyDescriptionRequired(true);
    }

    void endpointEpoch(int epoch) {
        response.endpointInformationEpoch(epoch);
    }

    void endpoints(List<EndpointToPartitions> endpoints) {
        response.partitionsByUserEndpoint(endpoints);
    }

    StreamsGroupHeartbeatResponse to(StreamsMember member) {
        // Kafka Streams gives up if source topics are missing for two intervals. A short one would rush it.
        int intervalMs = statuses.containsKey(StreamsStatus.MISSING_SOURCE_TOPICS)
                ? settings.timing().heartbeatIntervalMs()
                : settings.timing().heartbeatIntervalMs(newsInMs);
        return response.memberId(member.memberId())
                .memberEpoch(member.held().epoch())
                .heartbeatIntervalMs(intervalMs)
                .taskOffsetIntervalMs(settings.taskOffsetIntervalMs())
                .acceptableRecoveryLag(settings.acceptableRecoveryLag())
                .status(statuses.entrySet().stream()
                        .map(each ->
                                new Status().statusCode(each.getKey().code()).statusDetail(each.getValue()))
                        .toList());
    }
}
