package io.ottla.broker.data.append;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.metrics.TopicTraffic;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Appends batches at the leaders of their partitions. Any thread may use it, and answers come on any thread.
 *
 * @param remote empty if no other node can join this one
 */
public record BatchSender(int nodeId, Partitions partitions, Optional<Remote> remote) {
    private static final short ACKS_ALL = -1;

    /**
     * The way to other brokers.
     *
     * @param addresses finds a broker by its id
     */
    public record Remote(PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses, int timeoutMs) {}

    public record Target(TopicPartition partition, Uuid topicId, int leaderId) {}

    /** @param then gets {@link ErrorCode#NONE} when all in-sync replicas have the batch */
    public void send(Target to, ByteBuffer batch, Consumer<ErrorCode> then) {
        if (to.leaderId() == nodeId) {
            ShardWiring wiring = partitions.wiringOf(to.partition());
            OwnReply reply =
                    new OwnReply(counting(to.partition().topic(), batch).andThen(then));
            wiring.shard().sendEvenIfFull(turn -> {
                partitions.uses().written(to.partition().topic(), turn.nowMs());
                wiring.appends().append(to.partition(), to.topicId(), batch, ACKS_ALL, turn, reply);
            });
            return;
        }
        Optional<PeerAddress> leader =
                remote.flatMap(brokers -> brokers.addresses().apply(to.leaderId()));
        if (leader.isEmpty()) {
            then.accept(ErrorCode.LEADER_NOT_AVAILABLE);
            return;
        }
        PeerCalls peers = remote.get().peers();
        peers.call(leader.get(), produce(to, batch, remote.get().timeoutMs()), outcome -> {
            ErrorCode error = outcome instanceof Outcome.Answered<ProduceResponse> answered
                    ? errorOf(answered.response())
                    : ErrorCode.NETWORK_EXCEPTION;
            if (error == ErrorCode.NOT_LEADER_OR_FOLLOWER || error == ErrorCode.UNKNOWN_TOPIC_ID) {
                peers.lookAgain(leader.get());
            }
            then.accept(error);
        });
    }

    /** Counts a stored batch as the topic's traffic. Another leader does the same when it gets the batch by Produce. */
    private Consumer<ErrorCode> counting(String topic, ByteBuffer batch) {
        TopicTraffic traffic = partitions.traffic();
        int records = RecordBatch.at(batch, batch.position()).recordCount();
        int bytes = batch.remaining();
        return error -> {
            if (traffic != null && error == ErrorCode.NONE) {
                traffic.written(topic, records, bytes);
            }
        };
    }

    private static PeerCall<ProduceResponse> produce(Target to, ByteBuffer batch, int timeoutMs) {
        IntFunction<ProduceRequest> request = version -> {
            var partition = new ProduceRequest.PartitionProduceData()
                    .index(to.partition().partition())
                    .records(new BufferRecords(batch.duplicate()));
            var topic = new ProduceRequest.TopicProduceData()
                    .name(to.partition().topic())
                    .topicId(to.topicId())
                    .partitionData(List.of(partition));
            return new ProduceRequest().acks(ACKS_ALL).timeoutMs(timeoutMs).topicData(List.of(topic));
        };
        return new PeerCall<>(ApiKey.PRODUCE, ApiKey.PRODUCE.versions(), request, ProduceResponse::read, timeoutMs);
    }

    private static ErrorCode errorOf(ProduceResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(partition -> ErrorCode.forCode(partition.errorCode()))
                .findFirst()
                .orElse(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    /** Passes on the first reply of a partition on this broker. */
    private static final class OwnReply implements AppendReply.Receiver {
        private final Consumer<ErrorCode> then;
        private boolean isAnswered;

        OwnReply(Consumer<ErrorCode> then) {
            this.then = then;
        }

        @Override
        public void accept(AppendReply reply) {
            if (!isAnswered) {
                isAnswered = true;
                then.accept(reply instanceof AppendReply.Refused refused ? refused.error() : ErrorCode.NONE);
            }
        }

        @Override
        public boolean isAnswered() {
            return isAnswered;
        }
    }
}
