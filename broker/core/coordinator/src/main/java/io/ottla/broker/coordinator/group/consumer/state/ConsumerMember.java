package io.ottla.broker.coordinator.group.consumer.state;

/** A member of a consumer group. The log stores its metadata and its current assignment separately. Immutable. */
public record ConsumerMember(String memberId, MemberMetadata metadata, CurrentAssignment current) {

    public static ConsumerMember joining(String memberId) {
        return new ConsumerMember(memberId, MemberMetadata.NOTHING, CurrentAssignment.JOINING);
    }

    public int epoch() {
        return current.memberEpoch();
    }

    /** Tells if the member uses the classic protocol (JoinGroup, SyncGroup). */
    public boolean isClassic() {
        return metadata.classic().isPresent();
    }

    public ConsumerMember with(MemberMetadata newMetadata) {
        return new ConsumerMember(memberId, newMetadata, current);
    }

    public ConsumerMember with(CurrentAssignment newCurrent) {
        return new ConsumerMember(memberId, metadata, newCurrent);
    }
}
