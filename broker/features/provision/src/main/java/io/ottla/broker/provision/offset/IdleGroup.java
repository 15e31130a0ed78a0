package io.ottla.broker.provision.offset;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.offset.RefusedChangeException.Kind;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A group without members, at its coordinator. If a member joins meanwhile, the coordinator refuses new offsets. */
public record IdleGroup(GroupOffsets group, String type) {
    private static final List<String> TYPES = List.of("classic", "consumer", "share", "streams");

    /** A type may be turned off, and only classic groups may have an empty id. */
    private static final Set<ErrorCode> OF_OTHER_TYPE =
            Set.of(ErrorCode.GROUP_ID_NOT_FOUND, ErrorCode.UNSUPPORTED_VERSION, ErrorCode.INVALID_GROUP_ID);

    public static IdleGroup find(BrokerCalls client, String id) throws IOException {
        int coordinator = RefusedChangeException.check("group " + id, Groups.coordinatorOf(client, id));
        Groups.Listed listed = describe(client, coordinator, id);
        if (!listed.isEmpty()) {
            throw new RefusedChangeException(Kind.CONFLICT, "group " + id + " has members: stop its consumers first");
        }
        return new IdleGroup(new GroupOffsets(client, coordinator, id, listed.isShare()), listed.type());
    }

    /** Tries each type of group. ListGroups would tell the type, but its response has all groups of the coordinator. */
    private static Groups.Listed describe(BrokerCalls client, int coordinator, String id) throws IOException {
        GroupMembers members = new GroupMembers(client, coordinator, assignment -> Optional.empty());
        for (String type : TYPES) {
            Reply<GroupMembers.Group> reply;
            try {
                reply = members.describe(type, List.of(id)).getFirst();
            } catch (MissingApiException turnedOff) {
                continue;
            }
            boolean isOfOtherType = OF_OTHER_TYPE.contains(reply.error())
                    || (reply.isOk() && reply.value().state().equalsIgnoreCase("dead"));
            if (!isOfOtherType) {
                return new Groups.Listed(
                        id,
                        type,
                        RefusedChangeException.check("group " + id, reply).state());
            }
        }
        throw new RefusedChangeException(Kind.NOT_FOUND, "there is no group " + id);
    }

    /** The group's offsets in the topics that the user may see. */
    public Map<TopicPartition, Long> offsets() throws IOException {
        // The offsets of an open transaction are not final, so a preview cannot show them.
        var reply = group.read(true);
        if (reply.error() == ErrorCode.UNSTABLE_OFFSET_COMMIT) {
            throw new RefusedChangeException(
                    Kind.CONFLICT, title() + " has offsets in an open transaction: wait until it ends or times out");
        }
        List<GroupOffsets.Offset> all = RefusedChangeException.check(title(), reply);
        Map<Uuid, String> names = namesOfTopics(all);
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (GroupOffsets.Offset offset : all) {
            if (offset.next() >= 0) {
                offset.named(names::get).ifPresent(name -> offsets.put(name, offset.next()));
            }
        }
        return offsets;
    }

    /** Asks only for the group's own topics, since a command may go through many groups. */
    private Map<Uuid, String> namesOfTopics(List<GroupOffsets.Offset> offsets) throws IOException {
        List<Uuid> ids = offsets.stream()
                .filter(offset -> offset.partition().topic().isEmpty())
                .map(GroupOffsets.Offset::topicId)
                .distinct()
                .toList();
        Map<Uuid, String> names = new HashMap<>();
        if (!ids.isEmpty()) {
            Topics.withIds(group.brokers(), ids).topics().stream()
                    .filter(topic -> topic.name() != null && !topic.name().isEmpty())
                    .forEach(topic -> names.put(topic.topicId(), topic.name()));
        }
        return names;
    }

    /** Stores new offsets, and refuses unless each was stored. The refusal says how many were. */
    void store(Collection<OffsetStep> steps) throws IOException {
        var offsets =
                steps.stream().map(step -> new GroupOffsets.Offset(step.partition(), step.topicId(), step.to(), ""));
        GroupOffsets.Stored stored = group.store(offsets.toList());
        RefusedChangeException.check(title(), stored.whole());
        long confirmed = stored.partitions().stream().filter(Reply::isOk).count();
        String subject = "the coordinator has confirmed " + confirmed + " of "
                + stored.partitions().size() + " offsets";
        for (Reply<Void> outcome : stored.partitions()) {
            RefusedChangeException.check(subject, Reply.of(outcome.error().code(), null));
        }
    }

    public void delete() throws IOException {
        RefusedChangeException.check(title(), Groups.delete(group.brokers(), group.coordinator(), group.groupId()));
    }

    private String title() {
        return "group " + group.groupId();
    }
}
