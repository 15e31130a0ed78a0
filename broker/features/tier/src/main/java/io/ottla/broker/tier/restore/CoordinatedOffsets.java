package io.ottla.broker.tier.restore;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Reads the offsets that the groups of this broker have in tiered topics. */
public record CoordinatedOffsets(
        Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators, Supplier<ShareStates> shareStates) {

    private static final long PATIENCE_MS = 5_000;

    /** The partitions of {@code __consumer_offsets} that this broker leads. */
    List<RemotePartition> sources(ClusterView view) {
        TopicImage topic = view.image().topics().topic(coordinators.topic());
        return topic == null
                ? List.of()
                : coordinators.ledPartitions().stream()
                        .map(index -> new RemotePartition(topic.name(), topic.id(), index))
                        .toList();
    }

    /** Empty unless all groups are read: a coordinator that is loading or has moved must not look empty. */
    Optional<List<SavedOffset>> read(int source, ClusterView view, Waiting waiting) throws IOException {
        try {
            return Optional.of(new Reading(source, view, waiting).all());
        } catch (ExecutionException | TimeoutException unavailable) {
            return Optional.empty();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("the broker stops", stopped);
        }
    }

    /** Asks one question at a time, so that the coordinator's clients never wait long. */
    private final class Reading {

        private final int source;
        private final ClusterView view;
        private final Waiting waiting;
        private final List<SavedOffset> found = new ArrayList<>();

        Reading(int source, ClusterView view, Waiting waiting) {
            this.source = source;
            this.view = view;
            this.waiting = waiting;
        }

        List<SavedOffset> all() throws InterruptedException, ExecutionException, TimeoutException {
            var listAll = new GroupCommand.ListFrom("", Integer.MAX_VALUE);
            ListGroupsResponse groups = ask(listAll, ListGroupsResponse.class);
            for (Groups.Listed listed : Groups.in(groups).value()) {
                var group = new SavedOffset.Group(listed.id(), listed.isShare());
                if (group.isShare()) {
                    readStarts(group);
                } else {
                    readCommits(group);
                }
            }
            return found;
        }

        private void readCommits(SavedOffset.Group group)
                throws InterruptedException, ExecutionException, TimeoutException {
            var answer = ask(GroupOffsets.commits(List.of(group.id())), OffsetFetchResponse.class);
            for (GroupOffsets.Row row : GroupOffsets.in(answer).get(group.id()).value()) {
                GroupOffsets.Offset offset = row.offset();
                tiered(offset.partition().topic(), offset.partition().partition())
                        .ifPresent(partition -> add(group, partition, offset.next(), offset.metadata()));
            }
        }

        /** The group's coordinator answers with a request that names the partitions. */
        private void readStarts(SavedOffset.Group group)
                throws InterruptedException, ExecutionException, TimeoutException {
            var named = ask(GroupOffsets.starts(List.of(group.id())), DescribeShareGroupOffsetsRequest.class);
            List<RemotePartition> partitions = named.groups().getFirst().topics().stream()
                    .flatMap(topic ->
                            topic.partitions().stream().flatMap(index -> tiered(topic.topicName(), index).stream()))
                    .toList();
            for (RemotePartition partition : partitions) {
                CompletableFuture<StateAnswer<StateSummary>> answer = new CompletableFuture<>();
                shareStates
                        .get()
                        .summary(
                                new SharePartitionKey(group.id(), partition.topicId(), partition.partition()),
                                answer::complete);
                waiting.await(answer, PATIENCE_MS);
                if (answer.join().isFailure()) {
                    throw new ExecutionException(answer.join().message(), null);
                }
                add(group, partition, answer.join().value().startOffset(), "");
            }
        }

        private Optional<RemotePartition> tiered(String topic, int index) {
            return view.has(topic, index) && view.settingsOf(topic).isTiered()
                    ? Optional.of(new RemotePartition(
                            topic, view.image().topics().topic(topic).id(), index))
                    : Optional.empty();
        }

        private void add(SavedOffset.Group group, RemotePartition partition, long nextOffset, String metadata) {
            if (nextOffset >= 0) {
                int epoch = view.image()
                        .topics()
                        .partition(partition.topic(), partition.partition())
                        .leaderEpoch();
                found.add(new SavedOffset(group, partition, nextOffset, epoch, metadata));
            }
        }

        private <R> R ask(ApiMessage request, Class<R> type)
                throws InterruptedException, ExecutionException, TimeoutException {
            var caller =
                    new GroupCommand.Caller("", "", (short) request.highestVersion(), GroupCommand.Caller.ALL_TOPICS);
            return ask(new GroupCommand.Request<>(caller, request), type);
        }

        private <R> R ask(GroupCommand command, Class<R> type)
                throws InterruptedException, ExecutionException, TimeoutException {
            var question = new Coordinators.Question<>(source, command);
            CompletableFuture<List<Outcome<ApiMessage>>> answer = new CompletableFuture<>();
            coordinators.sendAll(List.of(question), answer::complete, answer::completeExceptionally);
            waiting.await(answer, PATIENCE_MS);
            if (answer.join().getFirst() instanceof Outcome.Reply<ApiMessage> reply) {
                return type.cast(reply.response());
            }
            throw new ExecutionException("the coordinator refuses", null);
        }
    }
}
