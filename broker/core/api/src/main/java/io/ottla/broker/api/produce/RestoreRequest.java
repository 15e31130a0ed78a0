package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.RestoredAppend;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A Produce request of {@code ottla backup restore}, with a {@link RestoredRange} for each partition. It needs the right
 * to alter the cluster, since its batches pass none of the checks for producers.
 */
final class RestoreRequest {
    private final Partitions partitions;
    private final ClusterView view;
    private final RequestContext context;
    private final ProduceRequest request;
    private final Responder<ProduceResponse> responder;
    private final List<Item> items = new ArrayList<>();

    /** One for each partition of the request; null until its item is answered. */
    private final List<AppendReply> replies = new ArrayList<>();

    private record Item(int place, TopicPartition name, Uuid topicId, RestoredRange range, ByteBuffer batches) {}

    RestoreRequest(
            Partitions partitions,
            ClusterView view,
            RequestContext context,
            ProduceRequest request,
            Responder<ProduceResponse> responder) {
        this.partitions = partitions;
        this.view = view;
        this.context = context;
        this.request = request;
        this.responder = responder;
    }

    void handle() {
        boolean isAllowed = context.access().may(Operation.ALTER);
        responder.offload(() -> {
            for (var topic : request.topicData()) {
                for (var partition : topic.partitionData()) {
                    ErrorCode error =
                            isAllowed ? admit(topic.topicId(), partition) : ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
                    replies.add(error == ErrorCode.NONE ? null : AppendReply.refused(error));
                }
            }
            appendAll();
        });
    }

    private ErrorCode admit(Uuid topicId, ProduceRequest.PartitionProduceData partition) {
        Optional<RestoredRange> range = RestoredRange.in(partition);
        if (range.isEmpty()) {
            return ErrorCode.INVALID_REQUIRED_ACKS;
        }
        if (view.image().topics().partition(topicId, partition.index()) == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        if (!(partition.records() instanceof BufferRecords records)
                || !range.get().holds(records.buffer())) {
            return ErrorCode.CORRUPT_MESSAGE;
        }
        var name = new TopicPartition(view.nameOf(topicId), partition.index());
        items.add(new Item(replies.size(), name, topicId, range.get(), records.buffer()));
        return ErrorCode.NONE;
    }

    private void appendAll() {
        if (items.isEmpty()) {
            answer(List.of());
            return;
        }
        var wait = new FollowersWait(request.timeoutMs(), items.size(), responder::awaitFollowers);
        Gather.<Item, AppendReply>start(
                items,
                item -> partitions.ownerOf(item.name()),
                (turn, part) -> {
                    for (int i = 0; i < part.size(); i++) {
                        append(items.get(part.place(i)), turn, new BatchReply(part, part.place(i), turn, wait));
                    }
                },
                new Gather.Ending<>(
                        this::answer, place -> AppendReply.refused(ErrorCode.REQUEST_TIMED_OUT), responder::fail));
    }

    private void append(Item item, ShardTurn turn, AppendReply.Receiver to) {
        ShardWiring wiring = partitions.wiringOf(item.name());
        Consumer<ErrorCode> refuse = error -> to.accept(AppendReply.refused(error));
        Consumer<Partition> append = partition -> {
            if (!partition.isOf(item.topicId())) {
                refuse.accept(ErrorCode.UNKNOWN_TOPIC_ID);
            } else if (!to.isAnswered()) {
                new RestoredAppend(wiring, partition, item.range(), turn).run(item.batches(), to);
            }
        };
        wiring.table().find(item.name(), PartitionReceiver.of(append, refuse));
    }

    private void answer(List<AppendReply> ofItems) {
        for (int i = 0; i < ofItems.size(); i++) {
            replies.set(items.get(i).place(), ofItems.get(i));
        }
        var builder = new ProduceResponseBuilder(
                view, context.apiVersion(), context.connection().listenerName());
        responder.send(builder.response(request, replies));
    }
}
