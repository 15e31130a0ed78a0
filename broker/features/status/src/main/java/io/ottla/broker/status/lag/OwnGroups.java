package io.ottla.broker.status.lag;

import io.ottla.broker.coordinator.group.GroupListing;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.Listing;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Parts;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListGroupsResponse.ListedGroup;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** The groups that this broker coordinates. Those of a coordinator that is loading or has moved are left out. */
record OwnGroups(Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators, Supplier<ShareStates> shareStates) {
    /** More questions at once would keep the clients of the coordinators waiting. */
    private static final int QUESTIONS_MAX = 500;

    /**
     * The progress of each group, in the order of the names.
     *
     * @param logStarts as in {@link ShareProgress}
     */
    Map<String, Map<TopicPartition, Progress>> progress(
            List<Groups.Listed> groups,
            TopicsImage topics,
            Function<Set<TopicPartition>, Map<TopicPartition, Long>> logStarts)
            throws IOException {
        List<Coordinators.Question<GroupCommand>> fetches = new ArrayList<>();
        List<Coordinators.Question<GroupCommand>> shares = new ArrayList<>();
        for (Groups.Listed group : groups) {
            int partition = coordinators.partitionOf(group.id());
            if (group.isShare()) {
                shares.add(question(partition, GroupOffsets.starts(List.of(group.id()))));
            } else if (!group.id().equals(BackupMark.GROUP)) {
                // A backup lags in each topic between its runs, and would crowd out the real lags.
                fetches.add(question(partition, GroupOffsets.commits(List.of(group.id()))));
            }
        }
        Map<String, Map<TopicPartition, Progress>> progress = new TreeMap<>();
        if (!shares.isEmpty()) {
            // The coordinator answers with a request that names the group's partitions.
            var named = ask(shares, DescribeShareGroupOffsetsRequest.class).stream()
                    .flatMap(request -> request.groups().stream())
                    .toList();
            progress.putAll(new ShareProgress(shareStates.get(), topics, logStarts).of(named));
        }
        for (OffsetFetchResponse answer : ask(fetches, OffsetFetchResponse.class)) {
            GroupOffsets.in(answer).forEach((group, rows) -> progress.put(group, offsetsOf(rows.value())));
        }
        return progress;
    }

    List<Groups.Listed> all() throws IOException {
        CompletableFuture<List<ListedGroup>> listed = new CompletableFuture<>();
        var ending = new Listing.Ending<ListedGroup>(
                listed::complete, error -> listed.complete(List.of()), listed::completeExceptionally);
        new Listing<>(coordinators, new GroupListing(Groups.notAbandoned(), id -> true), Access.UNLIMITED, ending)
                .evenIfIncomplete()
                .start();
        return Groups.in(new ListGroupsResponse().groups(ShardAnswers.await(listed)))
                .value();
    }

    /** The newest point of the backups, if this broker coordinates their group. */
    Optional<BackupMark> backup() throws IOException {
        String group = BackupMark.GROUP;
        var fetch = question(coordinators.partitionOf(group), GroupOffsets.commits(List.of(group)));
        return ask(List.of(fetch), OffsetFetchResponse.class).stream()
                .findFirst()
                .flatMap(answer ->
                        BackupMark.of(group, GroupOffsets.in(answer).get(group).value()));
    }

    private static Map<TopicPartition, Progress> offsetsOf(List<GroupOffsets.Row> rows) {
        Map<TopicPartition, Progress> offsets = new TreeMap<>();
        rows.stream()
                .map(GroupOffsets.Row::offset)
                .filter(offset -> offset.next() >= 0)
                .forEach(offset -> offsets.put(offset.partition(), new Progress(offset.next(), 0)));
        return offsets;
    }

    private static Coordinators.Question<GroupCommand> question(int partition, ApiMessage request) {
        var caller = new GroupCommand.Caller("", "", (short) request.highestVersion(), GroupCommand.Caller.ALL_TOPICS);
        return new Coordinators.Question<>(partition, new GroupCommand.Request<>(caller, request));
    }

    private <R> List<R> ask(List<Coordinators.Question<GroupCommand>> questions, Class<R> type) throws IOException {
        List<R> responses = new ArrayList<>();
        for (var some : Parts.ofAtMost(QUESTIONS_MAX, questions)) {
            CompletableFuture<List<Outcome<ApiMessage>>> answer = new CompletableFuture<>();
            coordinators.sendAll(some, answer::complete, answer::completeExceptionally);
            for (Outcome<ApiMessage> outcome : ShardAnswers.await(answer)) {
                if (outcome instanceof Outcome.Reply<ApiMessage> reply) {
                    responses.add(type.cast(reply.response()));
                }
            }
        }
        return responses;
    }
}
