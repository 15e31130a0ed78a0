package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/** A member of a share group. Immutable. */
record ShareMember(String memberId, Client client, Assigned assigned) {
    /**
     * The client behind a member, and its subscription.
     *
     * @param rackId null if the client names none
     */
    record Client(String id, String host, String rackId, SortedSet<String> topicNames) {
        /** A heartbeat leaves out the fields that have not changed. */
        Client updatedBy(ShareGroupHeartbeatRequest request, GroupCommand.Caller caller) {
            return new Client(
                    Objects.requireNonNullElse(caller.clientId(), ""),
                    caller.clientHost(),
                    request.rackId() == null ? rackId : request.rackId(),
                    request.subscribedTopicNames() == null
                            ? topicNames
                            : new TreeSet<>(request.subscribedTopicNames()));
        }
    }

    /** The partitions that the member was last told, and the epoch of the target that they come from. */
    record Assigned(int epoch, int previousEpoch, PartitionSet partitions) {
        /** A member that has missed an answer still sends the previous epoch. With epoch 0, it joins again. */
        boolean accepts(int sentEpoch) {
            return sentEpoch == 0 || sentEpoch == epoch || sentEpoch == previousEpoch;
        }

        Assigned next(int targetEpoch, PartitionSet target) {
            return new Assigned(targetEpoch, targetEpoch == epoch ? previousEpoch : epoch, target);
        }
    }

    static ShareMember joining(String memberId) {
        return new ShareMember(
                memberId,
                new Client("", "", null, Collections.emptySortedSet()),
                new Assigned(0, -1, PartitionSet.EMPTY));
    }

    /** The topics to which any of these members subscribes. */
    static SortedSet<String> topicNamesOf(Collection<ShareMember> members) {
        SortedSet<String> names = new TreeSet<>();
        members.forEach(member -> names.addAll(member.client().topicNames()));
        return names;
    }

    boolean subscribesTo(Uuid topicId, TopicsView topics) {
        return topics.byId(topicId)
                .filter(topic -> client.topicNames().contains(topic.name()))
                .isPresent();
    }

    ShareMember with(Client next) {
        return new ShareMember(memberId, next, assigned);
    }

    ShareMember with(Assigned next) {
        return new ShareMember(memberId, client, next);
    }
}
