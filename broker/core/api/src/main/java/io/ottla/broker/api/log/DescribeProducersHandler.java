package io.ottla.broker.api.log;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.traffic.ClientTraffic;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.Repetitions;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.TopicNames;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.producer.ProducerView;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersRequest.TopicRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.DescribeProducersResponse.PartitionResponse;
import io.ottla.wire.message.DescribeProducersResponse.ProducerState;
import io.ottla.wire.message.DescribeProducersResponse.TopicResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * DescribeProducers, version 0 (KIP-664): lists the producers that a partition remembers, to find transactions that
 * never end. Each replica of a partition answers, since {@code kafka-transactions find-hanging} asks one broker about
 * all of its replicas.
 *
 * <p>With a tagged field of Ottla's own, a request asks for the {@link ClientTraffic} instead. It must name a single
 * partition, which bounds the size of the answer.
 */
public final class DescribeProducersHandler implements ApiHandler<DescribeProducersRequest, DescribeProducersResponse> {
    private static final long NO_TRANSACTION = -1;
    /** An answer lists one producer for so many bytes of the heap, and takes about a fifth of them. */
    private static final int HEAP_BYTES_PER_LISTED = 800;

    private final Partitions partitions;
    private final long listedMax;

    public DescribeProducersHandler(Partitions partitions) {
        this(partitions, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LISTED);
    }

    DescribeProducersHandler(Partitions partitions, long listedMax) {
        this.partitions = partitions;
        this.listedMax = listedMax;
    }

    /** @param room how many more producers the answer may list. Those with an open transaction are always listed */
    private static PartitionResponse describe(Partition partition, AtomicLong room) {
        ProducerStateTable table = partition.log().producers();
        int count = table.producerCount();
        boolean fits = room.getAndUpdate(left -> left >= count ? left - count : left) >= count;
        List<ProducerState> producers = new ArrayList<>();
        for (ProducerView producer : fits ? table.producers() : table.inTransaction()) {
            producers.add(new ProducerState()
                    .producerId(producer.producerId())
                    .producerEpoch(producer.producerEpoch())
                    .lastSequence(producer.lastSequence())
                    .lastTimestamp(producer.lastTimestampMs())
                    .coordinatorEpoch(producer.coordinatorEpoch())
                    .currentTxnStartOffset(producer.transactionFirstOffset().orElse(NO_TRANSACTION)));
        }
        return new PartitionResponse()
                .activeProducers(producers)
                .errorMessage(
                        fits ? null : "Of " + count + " producers, only those with an open transaction are listed");
    }

    private PartitionResponse watchClients(Partition partition, TopicPartition name, ShardTurn turn) {
        Optional<ClientTraffic> traffic = partitions.wiringOf(name).clients().watch(name, turn);
        return new PartitionResponse()
                .unknownTaggedFields(traffic.map(ClientTraffic::toFields).orElse(List.of()));
    }

    private static PartitionResponse failed(ErrorCode error) {
        return new PartitionResponse().errorCode(error.code());
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_PRODUCERS;
    }

    @Override
    public Permit<DescribeProducersRequest, DescribeProducersResponse> permit(
            RequestContext context, DescribeProducersRequest request) {
        return Parted.of(request.topics(), topic -> errorOf(topic.name(), context))
                .permit(
                        request::topics,
                        (response, refused, error) -> response.topics(Parted.joined(
                                response.topics(),
                                failure(context, new DescribeProducersRequest().topics(refused), error)
                                        .orElseThrow()
                                        .topics())));
    }

    private static ErrorCode errorOf(String topic, RequestContext context) {
        if (TopicNames.validate(topic).isPresent()) {
            return ErrorCode.INVALID_TOPIC_EXCEPTION;
        }
        return context.access().may(Operation.READ, ResourceKind.TOPIC, topic)
                ? ErrorCode.NONE
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    @Override
    public void handle(
            RequestContext context, DescribeProducersRequest request, Responder<DescribeProducersResponse> responder) {
        List<TopicPartition> items = new ArrayList<>();
        for (TopicRequest topic : request.topics()) {
            topic.partitionIndexes().forEach(partition -> items.add(new TopicPartition(topic.name(), partition)));
        }
        if (Repetitions.areExcessive(items)) {
            responder.send(failure(context, request, ErrorCode.INVALID_REQUEST).orElseThrow());
            return;
        }
        boolean wantsClients =
                items.size() == 1 && request.unknownTaggedFields().equals(ClientTraffic.WANTED);
        AtomicLong room = new AtomicLong(listedMax);
        PartitionQuery<TopicPartition, PartitionResponse> asked = new PartitionQuery<>(
                partitions,
                name -> name,
                wantsClients ? this::watchClients : (partition, name, turn) -> describe(partition, room),
                DescribeProducersHandler::failed);
        asked.start(items, answers -> responder.send(withInvalidNames(response(request, answers))), responder::fail);
    }

    /** Clients retry a topic that is unknown, but not one whose name is invalid. */
    private static DescribeProducersResponse withInvalidNames(DescribeProducersResponse response) {
        for (TopicResponse topic : response.topics()) {
            if (TopicNames.validate(topic.name()).isPresent()) {
                topic.partitions().forEach(partition -> partition.errorCode(ErrorCode.INVALID_TOPIC_EXCEPTION.code()));
            }
        }
        return response;
    }

    private static DescribeProducersResponse response(
            DescribeProducersRequest request, List<PartitionResponse> answers) {
        Iterator<PartitionResponse> next = answers.iterator();
        List<TopicResponse> topics = new ArrayList<>();
        for (TopicRequest topic : request.topics()) {
            List<PartitionResponse> partitions = new ArrayList<>();
            topic.partitionIndexes()
                    .forEach(partition -> partitions.add(next.next().partitionIndex(partition)));
            topics.add(new TopicResponse().name(topic.name()).partitions(partitions));
        }
        return new DescribeProducersResponse().topics(topics);
    }

    @Override
    public Optional<DescribeProducersResponse> failure(
            RequestContext context, DescribeProducersRequest request, ErrorCode error) {
        List<PartitionResponse> answers = new ArrayList<>();
        request.topics().forEach(topic -> topic.partitionIndexes().forEach(partition -> answers.add(failed(error))));
        return Optional.of(response(request, answers));
    }
}
