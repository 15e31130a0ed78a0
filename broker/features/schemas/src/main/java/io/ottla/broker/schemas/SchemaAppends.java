package io.ottla.broker.schemas;

import io.ottla.broker.api.produce.ProduceResponseBuilder;
import io.ottla.broker.data.append.AppendTurns;
import io.ottla.broker.data.append.ConditionalAppend;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionAppends;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.shard.NextStep;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.access.Operation;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.producer.Verification;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchAdmission;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The leader's side of a {@link ConditionalAppend}. Only brokers may ask for one, and only for the registry's topic. */
public final class SchemaAppends {
    private static final TopicPartition PARTITION = new TopicPartition(SchemaTopic.NAME, 0);
    private static final short ACKS_ALL = -1;

    private final PartitionTable table;
    private final PartitionAppends appends;
    private final ClusterViews views;
    private final AppendTurns turns = new AppendTurns();

    public SchemaAppends(Partitions partitions, ClusterViews views) {
        ShardWiring wiring = partitions.wiringOf(PARTITION);
        this.table = wiring.table();
        this.appends = wiring.appends();
        this.views = views;
    }

    public void handle(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder) {
        var response = new ProduceResponseBuilder(
                views.current(), context.apiVersion(), context.connection().listenerName());
        Consumer<AppendReply> reply = new Reply(responder, one -> response.response(request, List.of(one)));
        ProduceRequest.TopicProduceData topic = request.topicData().getFirst();
        ProduceRequest.PartitionProduceData data = topic.partitionData().getFirst();
        if (!context.access().may(Operation.CLUSTER_ACTION)) {
            reply.accept(AppendReply.refused(ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
        } else if (data.index() == PARTITION.partition() && data.records() instanceof BufferRecords records) {
            ConditionalAppend condition = ConditionalAppend.in(request).orElseThrow();
            responder.offload(() -> {
                Admission admission = admit(records.buffer(), context);
                table.shard()
                        .send(new NextStep(
                                turn -> find(topic.topicId(), condition, admission, turn, reply), responder::fail));
            });
        } else {
            reply.accept(AppendReply.refused(ErrorCode.INVALID_REQUEST));
        }
    }

    private Admission admit(ByteBuffer batch, RequestContext context) {
        BatchRules rules = views.current().settingsOf(PARTITION.topic()).batches();
        return BatchAdmission.decide(
                batch, context.apiVersion(), rules, table.shard().clock().nowMs(context.receivedAtMs()));
    }

    private void find(
            Uuid topicId, ConditionalAppend condition, Admission admission, ShardTurn turn, Consumer<AppendReply> to) {
        Consumer<ErrorCode> refuse = error -> to.accept(AppendReply.refused(error));
        Consumer<Partition> append = partition -> {
            ErrorCode error = partition.isOf(topicId)
                    ? partition.checkLeader(condition.leaderEpoch())
                    : ErrorCode.UNKNOWN_TOPIC_ID;
            if (error != ErrorCode.NONE) {
                refuse.accept(error);
            } else if (admission instanceof Admission.Refused refused) {
                refuse.accept(refused.error());
            } else if (turns.admits(condition, partition.log().stagedEndOffset(), turn.steadyMs())) {
                ByteBuffer batch = ((Admission.Admitted) admission).batch().bytes();
                appends.append(partition, batch, Verification.NO_TICKET, ACKS_ALL, turn, to);
            } else {
                refuse.accept(ConditionalAppend.LOST);
            }
        };
        table.find(PARTITION, PartitionReceiver.of(append, refuse));
    }

    /** Frees the request's memory while it waits for followers, whose fetches may need that memory. */
    private static final class Reply implements AppendReply.Receiver {
        private final Responder<ProduceResponse> responder;
        private final Function<AppendReply, ProduceResponse> response;
        private boolean isAnswered;

        Reply(Responder<ProduceResponse> responder, Function<AppendReply, ProduceResponse> response) {
            this.responder = responder;
            this.response = response;
        }

        @Override
        public void accept(AppendReply reply) {
            isAnswered = true;
            responder.send(response.apply(reply));
        }

        @Override
        public boolean isAnswered() {
            return isAnswered;
        }

        @Override
        public void written() {
            responder.awaitFollowers();
        }
    }
}
