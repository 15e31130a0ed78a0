package io.ottla.broker.api.log;

import io.ottla.broker.data.partition.MirrorOffsets;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetForLeaderEpochRequest;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import io.ottla.wire.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.ottla.wire.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * OffsetForLeaderEpoch, versions 2 to 4 (KIP-320): finds the offset where the records of a leader epoch end. If the log
 * does not know the epoch, the answer is the start of the next later epoch. If there is no later epoch, the answer is
 * -1. A mirror also answers for the epochs of its source: see {@link MirrorOffsets}.
 */
public final class OffsetForLeaderEpochHandler
        implements ApiHandler<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> {
    private final PartitionQuery<Item, Answer> query;

    private record Item(TopicPartition partition, int currentLeaderEpoch, int epoch) {}

    private record Answer(ErrorCode error, io.ottla.storage.epoch.EpochEndOffset end) {
        static Answer failed(ErrorCode error) {
            return new Answer(error, io.ottla.storage.epoch.EpochEndOffset.UNDEFINED);
        }
    }

    public OffsetForLeaderEpochHandler(Partitions partitions) {
        this.query = new PartitionQuery<>(partitions, Item::partition, new Search(), Answer::failed);
    }

    private static final class Search implements PartitionQuery.Asking<Item, Answer> {
        @Override
        public Answer ask(Partition partition, Item item, ShardTurn turn) {
            ErrorCode error = partition.checkLeader(item.currentLeaderEpoch());
            return error == ErrorCode.NONE ? new Answer(error, endOf(item.epoch(), partition)) : Answer.failed(error);
        }

        private static io.ottla.storage.epoch.EpochEndOffset endOf(int epoch, Partition partition) {
            return partition.settings().mirror().isPresent()
                    ? MirrorOffsets.endOfEpoch(partition, epoch)
                    : partition.log().endOffsetForEpoch(epoch);
        }

        /**
         * True if this broker does not lead the partition, but the client knows a later leader epoch. This broker may
         * be the leader in that epoch. The request waits a short time until the broker learns of the epoch. An error
         * would make a consumer pause.
         */
        @Override
        public boolean isEarly(Partition partition, Item item) {
            return !partition.leadership().leads()
                    && partition.checkEpoch(item.currentLeaderEpoch()) == ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
    }

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_FOR_LEADER_EPOCH;
    }

    @Override
    public Permit<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> permit(
            RequestContext context, OffsetForLeaderEpochRequest request) {
        if (context.access().sees(Operation.CLUSTER_ACTION)) {
            return Permit.whole();
        }
        return Parted.topics(context, Operation.DESCRIBE, request.topics(), OffsetForLeaderTopic::topic)
                .permit(
                        request::topics,
                        (response, refused, error) -> response.topics(Parted.joined(
                                response.topics(),
                                failure(context, new OffsetForLeaderEpochRequest().topics(refused), error)
                                        .orElseThrow()
                                        .topics())));
    }

    @Override
    public void handle(
            RequestContext context,
            OffsetForLeaderEpochRequest request,
            Responder<OffsetForLeaderEpochResponse> responder) {
        List<Item> items = new ArrayList<>();
        for (OffsetForLeaderTopic topic : request.topics()) {
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                items.add(new Item(
                        new TopicPartition(topic.topic(), partition.partition()),
                        partition.currentLeaderEpoch(),
                        partition.leaderEpoch()));
            }
        }
        query.start(items, answers -> responder.send(response(request, answers)), responder::fail);
    }

    private static OffsetForLeaderEpochResponse response(OffsetForLeaderEpochRequest request, List<Answer> answers) {
        Iterator<Answer> next = answers.iterator();
        List<OffsetForLeaderTopicResult> topics = new ArrayList<>();
        for (OffsetForLeaderTopic topic : request.topics()) {
            List<EpochEndOffset> partitions = new ArrayList<>();
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                Answer answer = next.next();
                partitions.add(new EpochEndOffset()
                        .partition(partition.partition())
                        .errorCode(answer.error().code())
                        .leaderEpoch(answer.end().epoch())
                        .endOffset(answer.end().endOffset()));
            }
            topics.add(new OffsetForLeaderTopicResult().topic(topic.topic()).partitions(partitions));
        }
        return new OffsetForLeaderEpochResponse().topics(topics);
    }

    @Override
    public Optional<OffsetForLeaderEpochResponse> failure(
            RequestContext context, OffsetForLeaderEpochRequest request, ErrorCode error) {
        List<Answer> answers = new ArrayList<>();
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> answers.add(Answer.failed(error))));
        return Optional.of(response(request, answers));
    }
}
