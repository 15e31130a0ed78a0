package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Decides on the two steps by which an undelete brings offsets back. Used by {@code GroupMachine}; changes no state itself. */
public record OffsetReturn(OffsetBook offsets, TopicsView topics) {

    /** Responds with the offsets that groups still have in a topic. Rejects while one is pending in a deleted topic. */
    public CoordinatorDecision<GroupEvent, ApiMessage> find(GroupCommand.OffsetsOfTopic asked) {
        boolean exists = topics.byId(asked.topicId()).isPresent();
        List<OffsetFetchResponseGroup> groups = new ArrayList<>();
        for (String groupId : offsets.groupIds()) {
            if (!exists
                    && offsets.pendingOf(groupId).stream()
                            .anyMatch(pending -> pending.offset().topicId().equals(asked.topicId()))) {
                return CoordinatorDecision.reject(ErrorCode.UNSTABLE_OFFSET_COMMIT);
            }
            List<OffsetFetchResponsePartitions> found = new ArrayList<>();
            offsets.forEach(groupId, asked.topic(), (_, partition, offset) -> {
                if (offset.topicId().equals(asked.topicId())
                        || (exists && offset.topicId().isZero())) {
                    found.add(new OffsetFetchResponsePartitions()
                            .partitionIndex(partition)
                            .committedOffset(offset.offset())
                            .metadata(offset.metadata()));
                }
            });
            if (!found.isEmpty()) {
                var topic = new OffsetFetchResponseTopics().name(asked.topic()).partitions(found);
                groups.add(new OffsetFetchResponseGroup().groupId(groupId).topics(List.of(topic)));
            }
        }
        return CoordinatorDecision.reply(new OffsetFetchResponse().groups(groups));
    }

    /**
     * Stores offsets, even for groups with members, and for a topic that is about to be created. So running consumers find
     * their offsets as soon as they find the topic. An offset that a group already has in that topic stays.
     *
     * @param takesOffsets false for the id of a share group
     */
    public CoordinatorDecision<GroupEvent, ApiMessage> store(
            GroupCommand.ReturnOffsets asked, Predicate<String> takesOffsets, long nowMs) {
        if (topics.byName(asked.topic())
                .filter(other -> !other.id().equals(asked.topicId()))
                .isPresent()) {
            return CoordinatorDecision.reject(ErrorCode.TOPIC_ALREADY_EXISTS);
        }
        List<GroupEvent> events = new ArrayList<>();
        for (FormerOffset former : asked.offsets()) {
            CommittedOffset present = offsets.get(former.groupId(), asked.topic(), former.partition());
            if (!takesOffsets.test(former.groupId())
                    || (present != null && present.topicId().equals(asked.topicId()))) {
                continue;
            }
            if (present != null && !present.topicId().isZero()) {
                // The undelete may fail after this step, and be repeated.
                events.add(OffsetNotes.of(former.groupId(), former.partition(), present, present.topicId()));
            }
            var offset = new CommittedOffset(
                    former.offset(),
                    CommittedOffset.NONE,
                    former.metadata(),
                    nowMs,
                    CommittedOffset.NONE,
                    asked.topicId());
            events.add(offset.committed(CommittedOffset.key(former.groupId(), asked.topic(), former.partition())));
        }
        return CoordinatorDecision.<GroupEvent, ApiMessage>reply(events, new OffsetCommitResponse())
                .divisible();
    }
}
