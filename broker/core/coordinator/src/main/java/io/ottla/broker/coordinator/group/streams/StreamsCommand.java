package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.TopicRights;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import java.util.List;
import java.util.Optional;

/** The commands that only streams groups know. */
public sealed interface StreamsCommand extends GroupCommand.OfPart {
    @Override
    default GroupType type() {
        return GroupType.STREAMS;
    }

    /**
     * A heartbeat that has passed the {@link HeartbeatRules}.
     *
     * @param mayCreate tells if the client has the right to create a topic
     */
    record Heartbeat(GroupCommand.Caller caller, StreamsGroupHeartbeatRequest request, TopicRights mayCreate)
            implements StreamsCommand {
        @Override
        public Optional<Sender.Source> sentBy() {
            return Optional.of(caller);
        }

        boolean joins() {
            return request.memberEpoch() == HeldTasks.JOINING;
        }

        /** The tasks that the member says it has; empty if they are the same as in its last heartbeat. */
        Optional<Tasks> reported() {
            return Optional.ofNullable(request.activeTasks())
                    .map(active -> Tasks.read(
                            active,
                            request.standbyTasks(),
                            request.warmupTasks(),
                            TaskIds::subtopologyId,
                            TaskIds::partitions));
        }
    }

    /** An authorizer has allowed a member to create these topics. */
    record CreationAllowed(CreateInternalTopics creation) implements StreamsCommand {}

    /** A member sends the graph of its processors. */
    record KeepGraph(StreamsGroupTopologyDescriptionUpdateRequest request) implements StreamsCommand {}

    /**
     * The controller's answer to {@link CreateInternalTopics}.
     *
     * @param failures each topic that was not created, with the reason
     */
    record CreationResult(String groupId, List<String> failures) implements StreamsCommand {}
}
