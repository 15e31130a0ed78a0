package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.wire.record.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.ottla.wire.record.group.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import java.util.ArrayList;
import java.util.List;

/**
 * The partitions that a member holds, and its progress towards the target assignment. Immutable.
 *
 * @param memberEpoch the epoch of the last target assignment that the member has reached; {@value #LEFT} after it left,
 *     {@value #AWAY} while a static member is away
 * @param previousMemberEpoch the epoch before {@code memberEpoch}. A member that missed the last answer still sends
 *     this epoch
 * @param revoking partitions that the member was told to give up
 */
public record CurrentAssignment(
        MemberState state, int memberEpoch, int previousMemberEpoch, HeldPartitions assigned, HeldPartitions revoking) {
    public static final int LEFT = -1;
    public static final int AWAY = -2;

    /** The assignment of a member that has just joined. */
    public static final CurrentAssignment JOINING =
            new CurrentAssignment(MemberState.STABLE, 0, -1, HeldPartitions.NONE, HeldPartitions.NONE);

    /** The assignment of a member that is being removed. The log no longer stores its partitions. */
    static final CurrentAssignment GONE =
            new CurrentAssignment(MemberState.STABLE, LEFT, LEFT, HeldPartitions.NONE, HeldPartitions.NONE);

    public boolean isReconciledTo(int targetEpoch) {
        return state == MemberState.STABLE && memberEpoch == targetEpoch;
    }

    public HeldPartitions all() {
        return assigned.and(revoking);
    }

    static CurrentAssignment read(ConsumerGroupCurrentMemberAssignmentValue stored) {
        int epoch = stored.memberEpoch();
        return new CurrentAssignment(
                MemberState.of(stored.state()),
                epoch,
                stored.previousMemberEpoch(),
                read(stored.assignedPartitions(), epoch),
                read(stored.partitionsPendingRevocation(), epoch));
    }

    /** Partitions in older records have no epochs, and count as assigned in the member's epoch. */
    private static HeldPartitions read(List<TopicPartitions> stored, int memberEpoch) {
        HeldPartitions.Builder held = new HeldPartitions.Builder();
        for (TopicPartitions topic : stored) {
            List<Integer> epochs = topic.assignmentEpochs();
            boolean known =
                    epochs != null && epochs.size() == topic.partitions().size();
            for (int i = 0; i < topic.partitions().size(); i++) {
                int epoch = known ? epochs.get(i) : Math.max(memberEpoch, 0);
                held.put(topic.topicId(), topic.partitions().get(i), epoch);
            }
        }
        return held.build();
    }

    public ConsumerGroupCurrentMemberAssignmentValue toStored() {
        return new ConsumerGroupCurrentMemberAssignmentValue()
                .memberEpoch(memberEpoch)
                .previousMemberEpoch(previousMemberEpoch)
                .state(state.id())
                .assignedPartitions(toStored(assigned))
                .partitionsPendingRevocation(toStored(revoking));
    }

    private static List<TopicPartitions> toStored(HeldPartitions held) {
        List<TopicPartitions> topics = new ArrayList<>();
        held.epochs()
                .forEach((topic, ofTopic) -> topics.add(new TopicPartitions()
                        .topicId(topic)
                        .partitions(new ArrayList<>(ofTopic.keySet()))
                        .assignmentEpochs(new ArrayList<>(ofTopic.values()))));
        return topics;
    }
}
