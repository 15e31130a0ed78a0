package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.ConsumerProtocolAssignment;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the groups of a simulated coordinator, for tests with a {@link MachineRun}. */
final class GroupChecks {
    private final MachineRun run;
    private final List<String> groupIds;
    /** The epochs of the consumer groups at the last check. They must not fall. */
    private final Map<String, Integer> epochs = new HashMap<>();

    GroupChecks(MachineRun run, List<String> groupIds) {
        this.run = run;
        this.groupIds = groupIds;
    }

    /**
     * Does the same as {@link #check()}, but allows lower epochs. In a long time, a group may have been deleted and
     * created again.
     */
    void checkAfterMuchHasHappened() {
        epochs.clear();
        check();
    }

    /**
     * Checks that no partition has two owners, and that no epoch has fallen. A second coordinator, which has only read
     * the log, must have the same groups and offsets.
     */
    void check() {
        GroupMachine replayed = run.reader();
        assertThat(run.machine.offsets()).hasToString(replayed.offsets().toString());
        for (String groupId : groupIds) {
            assertThat(owned(groupId)).as("owned in %s", groupId).doesNotHaveDuplicates();
            consumer(run.machine, groupId).ifPresentOrElse(group -> check(group, replayed), () -> {
                epochs.remove(groupId);
                checkClassic(groupId, replayed);
            });
        }
    }

    private void check(ConsumerGroupDescribeResponse.DescribedGroup group, GroupMachine replayed) {
        assertThat(group.groupEpoch())
                .as(
                        "epoch of %s after %s",
                        group.groupId(), run.log.subList(Math.max(0, run.log.size() - 12), run.log.size()))
                .isGreaterThanOrEqualTo(epochs.getOrDefault(group.groupId(), 0));
        assertThat(group.assignmentEpoch()).isLessThanOrEqualTo(group.groupEpoch());
        group.members().forEach(member -> assertThat(member.memberEpoch()).isLessThanOrEqualTo(group.groupEpoch()));
        epochs.put(group.groupId(), group.groupEpoch());
        assertThat(consumer(replayed, group.groupId())).contains(group);
    }

    /** Compares a stable or empty group with the replayed one. The log does not store the states of a rebalance. */
    private void checkClassic(String groupId, GroupMachine replayed) {
        DescribeGroupsResponse.DescribedGroup live = classic(run.machine, groupId);
        if (live.groupState().equals("Stable") || live.groupState().equals("Empty")) {
            assertThat(classic(replayed, groupId)).isEqualTo(live);
        }
    }

    /** The offsets and the groups as clients see them on a coordinator, for comparing two coordinators. */
    List<Object> visible(GroupMachine machine) {
        List<Object> all = new ArrayList<>(List.of(machine.offsets().toString()));
        for (String groupId : groupIds) {
            all.add(consumer(machine, groupId));
            all.add(classic(machine, groupId));
        }
        return all;
    }

    /** The partitions of all members, in any order. */
    List<Integer> owned(String groupId) {
        List<Integer> owned = new ArrayList<>();
        consumer(run.machine, groupId)
                .ifPresentOrElse(
                        group -> group.members()
                                .forEach(member -> member.assignment()
                                        .topicPartitions()
                                        .forEach(assigned -> owned.addAll(assigned.partitions()))),
                        () -> classic(run.machine, groupId)
                                .members()
                                .forEach(member -> owned.addAll(partitions(member.memberAssignment()))));
        return owned;
    }

    private static List<Integer> partitions(ByteBuffer assignment) {
        if (assignment.remaining() < Short.BYTES) {
            return List.of();
        }
        WireReader reader = new WireReader(assignment.duplicate());
        List<Integer> partitions = new ArrayList<>();
        ConsumerProtocolAssignment.read(reader, reader.readInt16())
                .assignedPartitions()
                .forEach(topic -> partitions.addAll(topic.partitions()));
        return Collections.unmodifiableList(partitions);
    }

    private Optional<ConsumerGroupDescribeResponse.DescribedGroup> consumer(GroupMachine machine, String groupId) {
        var described = ((ConsumerGroupDescribeResponse)
                        ask(machine, 1, new ConsumerGroupDescribeRequest().groupIds(List.of(groupId))))
                .groups()
                .getFirst();
        return described.errorCode() == 0 ? Optional.of(described) : Optional.empty();
    }

    private DescribeGroupsResponse.DescribedGroup classic(GroupMachine machine, String groupId) {
        return ((DescribeGroupsResponse) ask(machine, 6, new DescribeGroupsRequest().groups(List.of(groupId))))
                .groups()
                .getFirst();
    }

    private ApiMessage ask(GroupMachine machine, int version, ApiMessage request) {
        GroupCommand.Caller caller =
                new GroupCommand.Caller("checker", "/127.0.0.1", (short) version, GroupCommand.Caller.ALL_TOPICS);
        var outcome = machine.decide(new GroupCommand.Request<>(caller, request), run.nowMs)
                .outcome();
        return ((Outcome.Reply<ApiMessage>) outcome).response();
    }
}
