package io.ottla.broker.api.log;

import io.ottla.broker.api.log.OffsetLookup.Answer;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * ListOffsets, versions 1 to 11: finds an offset by a timestamp, or by a special value such as "latest". For
 * read_committed clients, the latest offset is the last stable offset.
 */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequest, ListOffsetsResponse> {
    private static final int FIRST_VERSION_WITH_LEADER_EPOCH = 4;

    private final PartitionQuery<Item, Answer> query;

    /** @param place the index of the partition's answer among all answers */
    private record Item(int place, TopicPartition partition, OffsetLookup lookup, RemoteWait remoteWait) {}

    public ListOffsetsHandler(Partitions partitions) {
        this.query = new PartitionQuery<>(
                partitions,
                Item::partition,
                (partition, item, turn) -> item.remoteWait()
                        .answer(
                                item.lookup(),
                                partition,
                                partitions
                                        .wiringOf(item.partition())
                                        .coldReads()
                                        .sources(),
                                turn),
                Answer::failed);
    }

    @Override
    public ApiKey key() {
        return ApiKey.LIST_OFFSETS;
    }

    @Override
    public Permit<ListOffsetsRequest, ListOffsetsResponse> permit(RequestContext context, ListOffsetsRequest request) {
        return Parted.topics(context, Operation.DESCRIBE, request.topics(), ListOffsetsTopic::name)
                .permit(
                        request::topics,
                        (response, refused, error) -> response.topics(Parted.joined(
                                response.topics(),
                                failure(context, new ListOffsetsRequest().topics(refused), error)
                                        .orElseThrow()
                                        .topics())));
    }

    @Override
    public ErrorCode refusal(ListOffsetsRequest request) {
        return Isolation.isLevel(request.isolationLevel()) ? ErrorCode.NONE : ErrorCode.UNKNOWN_SERVER_ERROR;
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequest request, Responder<ListOffsetsResponse> responder) {
        boolean wantsWaiting = WaitingRecords.areAskedFor(request.unknownTaggedFields());
        boolean getsWaiting = wantsWaiting && context.access().sees(Operation.DESCRIBE_CONFIGS);
        List<RawTaggedField> grant = wantsWaiting ? WaitingRecords.ofResponse(getsWaiting) : List.of();
        Isolation isolation = getsWaiting
                ? Isolation.WITH_WAITING
                : Isolation.ofLookup(request.replicaId(), request.isolationLevel());
        Set<TopicPartition> twice = namedTwice(request);
        List<Answer> answers = new ArrayList<>();
        List<Item> items = new ArrayList<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), partition.partitionIndex());
                OffsetLookup lookup = new OffsetLookup(
                        partition.timestamp(),
                        partition.currentLeaderEpoch(),
                        request.replicaId(),
                        isolation,
                        context.apiVersion(),
                        0);
                if (twice.contains(name)) {
                    answers.add(Answer.failed(ErrorCode.INVALID_REQUEST));
                } else if (!lookup.isSupported()) {
                    answers.add(Answer.failed(ErrorCode.UNSUPPORTED_VERSION));
                } else {
                    items.add(new Item(answers.size(), name, lookup, new RemoteWait(request.timeoutMs())));
                    answers.add(null);
                }
            }
        }
        ask(
                items,
                answers,
                () -> responder.send(
                        response(request, answers, context.apiVersion()).unknownTaggedFields(grant)),
                responder::fail);
    }

    /**
     * Asks until all items have their answers. A long search is done in several steps, so that the shards can do other
     * work in between.
     */
    private void ask(List<Item> items, List<Answer> answers, Runnable whenAll, Consumer<Throwable> onFailure) {
        query.start(
                items,
                found -> {
                    List<Item> unanswered = new ArrayList<>();
                    for (int i = 0; i < items.size(); i++) {
                        Item item = items.get(i);
                        answers.set(item.place(), found.get(i));
                        found.get(i)
                                .further()
                                .ifPresent(further -> unanswered.add(
                                        new Item(item.place(), item.partition(), further, item.remoteWait())));
                    }
                    if (unanswered.isEmpty()) {
                        whenAll.run();
                    } else {
                        RemoteWait.afterAll(
                                unanswered.stream().map(Item::remoteWait).toList(),
                                () -> ask(unanswered, answers, whenAll, onFailure),
                                onFailure);
                    }
                },
                onFailure);
    }

    private static Set<TopicPartition> namedTwice(ListOffsetsRequest request) {
        Set<TopicPartition> seen = new HashSet<>();
        Set<TopicPartition> twice = new HashSet<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), partition.partitionIndex());
                if (!seen.add(name)) {
                    twice.add(name);
                }
            }
        }
        return twice;
    }

    private static ListOffsetsResponse response(ListOffsetsRequest request, List<Answer> answers, int version) {
        Iterator<Answer> answer = answers.iterator();
        List<ListOffsetsTopicResponse> topics = new ArrayList<>();
        for (ListOffsetsTopic topic : request.topics()) {
            List<ListOffsetsPartitionResponse> partitions = new ArrayList<>();
            for (ListOffsetsPartition partition : topic.partitions()) {
                partitions.add(partition(partition.partitionIndex(), answer.next(), version));
            }
            topics.add(new ListOffsetsTopicResponse().name(topic.name()).partitions(partitions));
        }
        return new ListOffsetsResponse().topics(topics);
    }

    private static ListOffsetsPartitionResponse partition(int index, Answer answer, int version) {
        ListOffsetsPartitionResponse response = new ListOffsetsPartitionResponse()
                .partitionIndex(index)
                .errorCode(answer.error().code())
                .timestamp(answer.found().timestampMs())
                .offset(answer.found().offset());
        return version >= FIRST_VERSION_WITH_LEADER_EPOCH
                ? response.leaderEpoch(answer.found().leaderEpoch())
                : response;
    }

    @Override
    public Optional<ListOffsetsResponse> failure(RequestContext context, ListOffsetsRequest request, ErrorCode error) {
        List<Answer> answers = new ArrayList<>();
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> answers.add(Answer.failed(error))));
        return Optional.of(response(request, answers, context.apiVersion()));
    }
}
