package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.ottla.wire.message.DeleteShareGroupOffsetsRequest;
import io.ottla.wire.message.DeleteShareGroupOffsetsResponse;
import io.ottla.wire.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides on the requests that change the offsets of an empty share group, or delete the group with them. Each waits
 * for a {@link StateJob}. Used by {@link ShareGroupPart}; changes no state itself.
 */
record ShareOffsetChanges(ShareGroups groups, Surroundings surroundings, StateJobs jobs) {
    /** Decides on AlterShareGroupOffsets, which creates the group if it is missing. */
    CoordinatorDecision<GroupEvent, ApiMessage> alter(AlterShareGroupOffsetsRequest request, Draft draft) {
        String groupId = request.groupId();
        var response = new AlterShareGroupOffsetsResponse();
        Optional<Refusal> refusal = surroundings.facts(groupId).flatMap(existing -> check(groupId));
        if (refusal.isPresent()) {
            return draft.reply(response.errorCode(refusal.get().error().code())
                    .errorMessage(refusal.get().message()));
        }
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        request.topics().forEach(topic -> response.responses().add(collect(groupId, topic, startOffsets)));
        if (startOffsets.isEmpty()) {
            return draft.reply(response);
        }
        ShareGroup group = groups.find(groupId).orElseGet(() -> new ShareGroup(groupId));
        int epoch = group.epoch() + 1;
        draft.happens(ShareRecords.epochOfEmpty(groupId, epoch));
        return jobs.await(
                group, new StateJob.AlterOffsets(new StateJob.Restart(groupId, epoch, startOffsets), response), draft);
    }

    /** Adds the partitions that exist to {@code startOffsets}, and returns the topic's answer. */
    private AlterShareGroupOffsetsResponseTopic collect(
            String groupId, AlterShareGroupOffsetsRequestTopic asked, Map<SharePartitionKey, Long> startOffsets) {
        Optional<TopicsView.Topic> topic = surroundings.topics().byName(asked.topicName());
        Uuid topicId = topic.map(TopicsView.Topic::id).orElse(Uuid.ZERO);
        int partitionCount = topic.map(TopicsView.Topic::partitionCount).orElse(0);
        List<AlterShareGroupOffsetsResponsePartition> answers = new ArrayList<>();
        for (var partition : asked.partitions()) {
            int index = partition.partitionIndex();
            var answer = new AlterShareGroupOffsetsResponsePartition().partitionIndex(index);
            if (index >= 0 && index < partitionCount) {
                startOffsets.put(
                        new SharePartitionKey(groupId, topicId, index),
                        Math.max(ShareStates.UNKNOWN, partition.startOffset()));
            } else {
                answer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
            }
            answers.add(answer);
        }
        return new AlterShareGroupOffsetsResponseTopic()
                .topicName(asked.topicName())
                .topicId(topicId)
                .partitions(answers);
    }

    CoordinatorDecision<GroupEvent, ApiMessage> deleteOffsets(DeleteShareGroupOffsetsRequest request, Draft draft) {
        var response = new DeleteShareGroupOffsetsResponse();
        Optional<Refusal> refusal = check(request.groupId());
        if (refusal.isPresent()) {
            return draft.reply(response.errorCode(refusal.get().error().code())
                    .errorMessage(refusal.get().message()));
        }
        ShareGroup group = groups.find(request.groupId()).orElseThrow();
        Set<Uuid> known = group.states().topics();
        Set<Uuid> deleted = new TreeSet<>();
        for (var asked : request.topics()) {
            var answer = new DeleteShareGroupOffsetsResponseTopic().topicName(asked.topicName());
            Optional<Uuid> id = surroundings.topics().byName(asked.topicName()).map(TopicsView.Topic::id);
            if (id.isPresent() && known.contains(id.get())) {
                deleted.add(id.get());
                answer.topicId(id.get());
            } else {
                answer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .errorMessage(id.isPresent() ? "The group has no offsets for this topic." : null);
            }
            response.responses().add(answer);
        }
        return jobs.await(group, new StateJob.DeleteOffsets(deletion(group, deleted), response), draft);
    }

    CoordinatorDecision<GroupEvent, ApiMessage> deleteGroup(ShareGroup group, Draft draft) {
        Optional<Refusal> refusal = check(group.groupId());
        return refusal.isPresent()
                ? CoordinatorDecision.reject(refusal.get().error())
                : jobs.await(
                        group,
                        new StateJob.DeleteGroup(deletion(group, group.states().topics())),
                        draft);
    }

    private StateJob.Deletion deletion(ShareGroup group, Set<Uuid> topics) {
        return new StateJob.Deletion(
                group.groupId(),
                PartitionSet.allOf(
                        topics.stream().map(surroundings.topics()::byId).flatMap(Optional::stream)));
    }

    private Optional<Refusal> check(String groupId) {
        Optional<ShareGroup> group = groups.find(groupId);
        if (group.isEmpty()) {
            return Optional.of(surroundings.notFound(groupId, GroupType.SHARE));
        }
        return group.get().isEmpty()
                ? group.get().job().map(job -> StateJobs.BUSY)
                : Optional.of(new Refusal(ErrorCode.NON_EMPTY_GROUP, "The group is not empty."));
    }
}
