package io.ottla.broker.testing.steer;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.testing.GroupControl;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.OffsetDeleteResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The calls about one group. */
record SteeredGroup(Brokers brokers, String id) implements GroupControl {

    @Override
    public void awaitCaughtUp() {
        awaitCaughtUp(Patience.USUAL);
    }

    @Override
    public void awaitCaughtUp(Duration timeout) {
        Patience patience = new Patience("group " + id + " to catch up", timeout);
        patience.until(() -> {
            GroupView group =
                    GroupView.of(brokers, id).orElseThrow(() -> new NotYetException("there is no such group"));
            group.checkSettled();
            Map<TopicPartition, Long> offsets = group.offsets(brokers);
            new Transactions(brokers, patience).awaitMarkers();
            checkCaughtUp(group, offsets);
        });
    }

    /** Looks for records, since a lag of offsets may consist of markers and aborted records. */
    private void checkCaughtUp(GroupView group, Map<TopicPartition, Long> offsets) throws NotYetException {
        Stream<String> topics = group.memberIds().isEmpty()
                ? offsets.keySet().stream().map(TopicPartition::topic)
                : group.topics().stream();
        List<TopicPartition> partitions = topics.distinct()
                .flatMap(topic -> brokers.partitionsOf(topic).stream())
                .toList();
        NotYetException.unless(!partitions.isEmpty(), "it reads no topic");
        for (TopicPartition partition : partitions) {
            List<StoredRecord> left = CommittedRecords.read(brokers, partition, offsets.getOrDefault(partition, 0L), 0);
            if (!left.isEmpty()) {
                throw new NotYetException("it has not committed the record at offset "
                        + left.getFirst().offset() + " of " + partition);
            }
        }
    }

    @Override
    public void awaitStable(int members) {
        awaitStable(members, Patience.USUAL);
    }

    @Override
    public void awaitStable(int members, Duration timeout) {
        if (members < 0) {
            throw new WrongArgumentException("members", "must not be negative");
        }
        new Patience("group " + id + " to be stable with " + members + " members", timeout).until(() -> {
            Optional<GroupView> group = GroupView.of(brokers, id);
            int present = group.map(found -> found.memberIds().size()).orElse(0);
            NotYetException.unless(present == members, "it has " + present);
            if (group.isPresent()) {
                group.get().checkSettled();
            }
        });
    }

    @Override
    public void expireMembers() {
        Patience patience = new Patience("the end of the sessions in group " + id);
        GroupView group = patience.get(() -> GroupView.of(brokers, id))
                .filter(found -> !found.memberIds().isEmpty())
                .orElseThrow(() ->
                        new IllegalStateException("group " + id + " has no members; wait for them by awaitStable"));
        for (String memberId : group.memberIds()) {
            patience.until(() -> brokers.tell(
                    brokers.coordinator(GroupView.OFFSETS_TOPIC, id).orElseThrow(),
                    group.leaving(memberId),
                    ErrorCode.UNKNOWN_MEMBER_ID));
        }
    }

    @Override
    public void expireOffsets() {
        new Patience("the expiry of the offsets of group " + id).until(() -> {
            int coordinator = GroupView.of(brokers, id)
                    .filter(group -> group.type() != GroupType.SHARE)
                    .orElseThrow(() ->
                            new WrongArgumentException("group", "there is no group " + id + " that commits offsets"))
                    .coordinator();
            dropOffsets(
                    brokers.node(coordinator)
                            .orElseThrow(() -> new IllegalStateException("broker " + coordinator
                                    + " has the offsets of group " + id + "; send this call to it")),
                    id);
        });
    }

    /** Deletes the groups that are coordinated in this process. A group with members loses only its offsets. */
    static void clearAll(Brokers brokers) throws NotYetException {
        for (int coordinator : brokers.leadersOf(GroupView.OFFSETS_TOPIC)) {
            Optional<TestedNode> node = brokers.node(coordinator);
            if (node.isEmpty()) {
                continue;
            }
            List<String> ids = brokers.ask(calls -> Groups.list(calls, coordinator)).value().stream()
                    .map(Groups.Listed::id)
                    .toList();
            DeleteGroupsResponse deleted = brokers.ask(
                    coordinator,
                    new DeleteGroupsRequest().groupsNames(ids),
                    DeleteGroupsResponse.class,
                    ErrorCode.NON_EMPTY_GROUP,
                    ErrorCode.GROUP_ID_NOT_FOUND);
            for (var result : deleted.results()) {
                if (result.errorCode() == ErrorCode.NON_EMPTY_GROUP.code()) {
                    dropOffsets(node.get(), result.groupId());
                }
            }
        }
    }

    private static void dropOffsets(TestedNode coordinator, String id) throws NotYetException {
        CompletableFuture<OffsetDeleteResponse> answer = new CompletableFuture<>();
        var reply = new GroupRequests.Answering<>(
                OffsetDeleteResponse.class,
                error -> new OffsetDeleteResponse().errorCode(error.code()),
                answer::complete);
        coordinator.insides().groups().send(id, new GroupCommand.DropOffsets(id), reply);
        NotYetException.ifRefused(coordinator.answer(answer));
    }
}
