package io.ottla.broker.observe.lag;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The groups that this broker coordinates. Those of a coordinator that is loading or has moved are left out. */
record OwnGroups(Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators) {
    /** More questions at once would keep the clients of the coordinators waiting. */
    private static final int QUESTIONS_MAX = 500;

    /** The offsets that each group has committed, in the order of the names. */
    Map<String, Map<TopicPartition, Long>> committed() throws IOException {
        List<Coordinators.Question<GroupCommand>> lists = coordinators.ledPartitions().stream()
                .map(partition -> question(partition, new ListGroupsRequest()))
                .toList();
        List<Coordinators.Question<GroupCommand>> fetches = ask(lists, ListGroupsResponse.class).stream()
                .flatMap(list -> list.groups().stream())
                .map(group -> allOffsets(group.groupId()))
                .toList();
        Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
        for (OffsetFetchResponse answer : ask(fetches, OffsetFetchResponse.class)) {
            answer.groups().forEach(group -> committed.put(group.groupId(), offsetsOf(group)));
        }
        return committed;
    }

    private Coordinators.Question<GroupCommand> allOffsets(String groupId) {
        OffsetFetchRequestGroup group =
                new OffsetFetchRequestGroup().groupId(groupId).memberEpoch(-1).topics(null);
        return question(coordinators.partitionOf(groupId), new OffsetFetchRequest().groups(List.of(group)));
    }

    private static Map<TopicPartition, Long> offsetsOf(OffsetFetchResponseGroup group) {
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (var topic : group.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.committedOffset() >= 0) {
                    offsets.put(
                            new TopicPartition(topic.name(), partition.partitionIndex()), partition.committedOffset());
                }
            }
        }
        return offsets;
    }

    private static Coordinators.Question<GroupCommand> question(int partition, ApiMessage request) {
        var caller = new GroupCommand.Caller("", "", (short) request.highestVersion(), GroupCommand.Caller.ALL_TOPICS);
        return new Coordinators.Question<>(partition, new GroupCommand.Request<>(caller, request));
    }

    private <R> List<R> ask(List<Coordinators.Question<GroupCommand>> questions, Class<R> type) throws IOException {
        List<R> responses = new ArrayList<>();
        for (int from = 0; from < questions.size(); from += QUESTIONS_MAX) {
            int to = Math.min(questions.size(), from + QUESTIONS_MAX);
            CompletableFuture<List<Outcome<ApiMessage>>> answer = new CompletableFuture<>();
            coordinators.sendAll(questions.subList(from, to), answer::complete, answer::completeExceptionally);
            for (Outcome<ApiMessage> outcome : ShardAnswers.await(answer)) {
                if (outcome instanceof Outcome.Reply<ApiMessage> reply) {
                    responses.add(type.cast(reply.response()));
                }
            }
        }
        return responses;
    }
}
