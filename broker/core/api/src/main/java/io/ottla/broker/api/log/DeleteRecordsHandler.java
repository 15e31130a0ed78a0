package io.ottla.broker.api.log;

import io.ottla.broker.data.logs.LogStarts;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.shard.Gather;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.SchemasTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.CleanupPolicy;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.ottla.wire.message.DeleteRecordsResponse;
import io.ottla.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.ottla.wire.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * DeleteRecords, versions 0 to 2: deletes the records of a partition before an offset. The offset -1 stands for the
 * high watermark. If a request names a partition several times, its last offset counts.
 *
 * <p>The broker first writes the new start of the log to disk. Otherwise, a crash could bring the records back. Only if
 * the disk is full, the broker goes on without this write. Before it answers, it waits until all live replicas have
 * deleted the records, but at most for the request's timeout.
 */
public final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequest, DeleteRecordsResponse> {
    private static final long HIGH_WATERMARK = -1;

    private final PartitionQuery<Item, DeletedRecords> query;
    private final Partitions partitions;
    private final LogStarts starts;

    private record Item(TopicPartition partition, long offset, Actor actor) {}

    public DeleteRecordsHandler(Partitions partitions, LogStarts starts) {
        this.partitions = partitions;
        this.starts = starts;
        this.query = new PartitionQuery<>(
                partitions,
                Item::partition,
                (partition, item, turn) -> {
                    DeletedRecords answer = delete(partition, item.offset(), item.actor());
                    ShardWiring wiring = partitions.wiringOf(partition.name());
                    if (answer.error() == ErrorCode.NONE) {
                        wiring.retention().binDeleted(partition, turn);
                    }
                    wiring.burst().touch(partition, turn);
                    starts.note(partition);
                    return answer;
                },
                DeletedRecords::failed);
    }

    private static DeletedRecords delete(Partition partition, long upTo, Actor actor) {
        if (InternalTopics.contains(partition.name().topic())) {
            return DeletedRecords.failed(ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        if (!partition.leadership().leads()) {
            return DeletedRecords.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        // An empty cleanup.policy allows the request: nothing else deletes the topic's records then.
        if (partition.settings().log().cleanup() == CleanupPolicy.COMPACT
                || partition.settings().isProtected()
                || partition.settings().isReadOnly()
                || partition.name().topic().equals(SchemasTopic.NAME)) {
            return DeletedRecords.failed(ErrorCode.POLICY_VIOLATION);
        }
        long offset = upTo == HIGH_WATERMARK ? partition.highWatermark() : upTo;
        long from = partition.log().logStartOffset();
        if (offset < 0 || !partition.log().advanceLogStartOffset(offset)) {
            return DeletedRecords.failed(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        if (offset > from) {
            actor.did("records-deleted")
                    .with("topic", partition.name().topic())
                    .with("partition", partition.name().partition())
                    .with("from", from)
                    .with("to", offset)
                    .write();
        }
        return new DeletedRecords(ErrorCode.NONE, partition.lowWatermark(), offset);
    }

    @Override
    public ApiKey key() {
        return ApiKey.DELETE_RECORDS;
    }

    @Override
    public Permit<DeleteRecordsRequest, DeleteRecordsResponse> permit(
            RequestContext context, DeleteRecordsRequest request) {
        return Parted.topics(context, Operation.DELETE, request.topics(), DeleteRecordsTopic::name)
                .permit(
                        request::topics,
                        (response, refused, error) -> response.topics(Parted.joined(
                                response.topics(),
                                failure(context, new DeleteRecordsRequest().topics(refused), error)
                                        .orElseThrow()
                                        .topics())));
    }

    @Override
    public void handle(
            RequestContext context, DeleteRecordsRequest request, Responder<DeleteRecordsResponse> responder) {
        Actor actor = Actor.of(context);
        List<Item> items = new ArrayList<>();
        Map<TopicPartition, Long> offsets = offsets(request);
        offsets.forEach((partition, offset) -> items.add(new Item(partition, offset, actor)));
        query.start(
                items,
                answers -> starts.write(() -> awaitFollowers(
                        items,
                        answers,
                        request.timeoutMs(),
                        new Gather.Ending<>(
                                all -> responder.send(response(offsets.keySet(), all)),
                                place -> DeletedRecords.failed(ErrorCode.UNKNOWN_SERVER_ERROR),
                                responder::fail))),
                responder::fail);
    }

    private static Map<TopicPartition, Long> offsets(DeleteRecordsRequest request) {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        for (DeleteRecordsTopic topic : request.topics()) {
            for (DeleteRecordsPartition partition : topic.partitions()) {
                offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
            }
        }
        return offsets;
    }

    /** Waits until live followers have deleted the records too, but at most {@code timeoutMs}. */
    private void awaitFollowers(
            List<Item> items, List<DeletedRecords> deleted, int timeoutMs, Gather.Ending<DeletedRecords> ending) {
        if (deleted.stream().noneMatch(DeletedRecords::isUnfinished)) {
            ending.whenAll().accept(deleted);
            return;
        }
        Gather.start(
                items,
                item -> partitions.ownerOf(item.partition()),
                (turn, part) -> {
                    ShardWiring wiring = partitions.wiringOf(part.shard());
                    for (int i = 0; i < part.size(); i++) {
                        int place = part.place(i);
                        DeletedRecords one = deleted.get(place);
                        if (one.isUnfinished()) {
                            TopicPartition name = items.get(place).partition();
                            new FollowersStarts(wiring, name, one.requiredOffset(), part, place).begin(timeoutMs, turn);
                        } else {
                            part.answer(place, one);
                        }
                    }
                },
                ending);
    }

    /** @param answers one for each partition, in the same order */
    private static DeleteRecordsResponse response(Set<TopicPartition> partitions, List<DeletedRecords> answers) {
        Iterator<DeletedRecords> next = answers.iterator();
        Map<String, DeleteRecordsTopicResult> topics = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            DeletedRecords answer = next.next();
            topics.computeIfAbsent(partition.topic(), name -> new DeleteRecordsTopicResult().name(name))
                    .partitions()
                    .add(new DeleteRecordsPartitionResult()
                            .partitionIndex(partition.partition())
                            .lowWatermark(answer.lowWatermark())
                            .errorCode(answer.error().code()));
        }
        return new DeleteRecordsResponse().topics(new ArrayList<>(topics.values()));
    }

    @Override
    public Optional<DeleteRecordsResponse> failure(
            RequestContext context, DeleteRecordsRequest request, ErrorCode error) {
        Set<TopicPartition> named = offsets(request).keySet();
        return Optional.of(response(named, Collections.nCopies(named.size(), DeletedRecords.failed(error))));
    }
}
