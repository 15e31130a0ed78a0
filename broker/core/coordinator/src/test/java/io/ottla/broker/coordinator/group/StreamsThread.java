package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** For tests: a member of a streams group. Like Kafka Streams, it names its tasks only after a change or a failure. */
final class StreamsThread {
    final String memberId;
    final String processId;
    final String instanceId;
    int epoch;
    Tasks tasks = Tasks.NONE;
    /** The host to ask for each partition of the input. */
    final Map<Integer, String> routes = new TreeMap<>();

    private final StreamsScene scene;
    private Tasks named;
    /** The tasks that a busy thread has yet to take; null otherwise. */
    private Tasks told;

    private int endpointEpoch = -1;

    /** @param instanceId null for a dynamic member */
    StreamsThread(StreamsScene scene, String memberId, String processId, String instanceId) {
        this.scene = scene;
        this.memberId = memberId;
        this.processId = processId;
        this.instanceId = instanceId;
    }

    /** A heartbeat without tasks or a topology. */
    StreamsGroupHeartbeatRequest bare(int memberEpoch) {
        return new StreamsGroupHeartbeatRequest()
                .groupId(StreamsScene.GROUP)
                .memberId(memberId)
                .instanceId(instanceId)
                .memberEpoch(memberEpoch)
                .endpointInformationEpoch(endpointEpoch);
    }

    StreamsGroupHeartbeatRequest request() {
        StreamsGroupHeartbeatRequest request = bare(epoch);
        if (epoch == 0) {
            request.topology(StreamsScene.topology())
                    .rebalanceTimeoutMs(StreamsScene.REBALANCE_MS)
                    .processId(processId)
                    .userEndpoint(new StreamsGroupHeartbeatRequest.Endpoint()
                            .host(processId)
                            .port(80));
        }
        if (epoch == 0 || !tasks.equals(named)) {
            request.activeTasks(list(TaskRole.ACTIVE))
                    .standbyTasks(list(TaskRole.STANDBY))
                    .warmupTasks(List.of());
        }
        return request;
    }

    private List<TaskIds> list(TaskRole role) {
        return tasks.list(
                role, (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions));
    }

    /** Sends a heartbeat, and takes the tasks of the answer only before the next {@link #beat}. */
    void beatWhileBusy() {
        Tasks running = tasks;
        if (exchange().activeTasks() != null) {
            told = tasks;
            tasks = running;
        }
    }

    StreamsGroupHeartbeatResponse beat() {
        if (told != null) {
            tasks = told;
            told = null;
        }
        return exchange();
    }

    private StreamsGroupHeartbeatResponse exchange() {
        StreamsGroupHeartbeatResponse answer = scene.send(request());
        named = tasks;
        epoch = answer.memberEpoch();
        if (answer.errorCode() != 0) {
            tasks = Tasks.NONE;
            return answer;
        }
        if (answer.activeTasks() != null) {
            tasks = Tasks.read(
                    answer.activeTasks(),
                    answer.standbyTasks(),
                    answer.warmupTasks(),
                    ids -> ids.subtopologyId(),
                    ids -> ids.partitions());
        }
        endpointEpoch = answer.endpointInformationEpoch();
        if (answer.partitionsByUserEndpoint() != null) {
            routes.clear();
            for (var entry : answer.partitionsByUserEndpoint()) {
                entry.activePartitions().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .forEach(partition ->
                                routes.put(partition, entry.userEndpoint().host()));
            }
        }
        return answer;
    }

    void beatAndLoseAnswer() {
        scene.send(request());
        named = null;
    }

    /** Sends a heartbeat, and returns the code and the text of each status. */
    List<String> statuses() {
        return beat().status().stream()
                .map(status -> status.statusCode() + " " + status.statusDetail())
                .toList();
    }

    /** Leaves for good, or as a static member for a while. */
    void leave() {
        scene.send(bare(instanceId == null ? -1 : -2));
    }

    List<Integer> partitions(TaskRole role) {
        return tasks.in(role).stream().map(Task::partition).toList();
    }
}
