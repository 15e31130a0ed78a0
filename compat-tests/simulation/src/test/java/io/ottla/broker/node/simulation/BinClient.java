package io.ottla.broker.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AddOffsetsToTxnRequest;
import io.ottla.wire.message.AddOffsetsToTxnResponse;
import io.ottla.wire.message.AddPartitionsToTxnRequest;
import io.ottla.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.ottla.wire.message.AddPartitionsToTxnResponse;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A producer and a consumer that wait for each response, and repeat a request until it succeeds. */
record BinClient(SimulatedCommand command, boolean raisesEpoch) {
    private static final long PATIENCE_MS = 60_000;
    private static final String STATES = "__transaction_state";

    record Producer(String id, long producerId, short epoch) {}

    <R> R insist(Patience.Step<R> step) throws IOException, InterruptedException {
        return new Patience(command, PATIENCE_MS).ask(step);
    }

    LedPartition led(String topic, int partition) throws IOException {
        return LedPartition.allOf(Topics.one(command, topic).orThrow(Reply::reason)).stream()
                .filter(led -> led.partition().partition() == partition)
                .findFirst()
                .orElseThrow(() -> new IOException("no leader"));
    }

    private <R> R ask(String topic, int partition, ApiKey api, int version, ApiMessage request, ToIntFunction<R> error)
            throws IOException, InterruptedException {
        return insist(() -> {
            @SuppressWarnings("unchecked")
            R response = (R) command.send(led(topic, partition).leader(), api, version, request);
            return Reply.of(response, (short) error.applyAsInt(response), null)
                    .orThrow(reply -> api + ": " + reply.reason());
        });
    }

    Producer startProducer(String id) throws IOException, InterruptedException {
        var request = new InitProducerIdRequest().transactionalId(id).transactionTimeoutMs(600_000);
        InitProducerIdResponse response =
                ask(STATES, 0, ApiKey.INIT_PRODUCER_ID, 5, request, InitProducerIdResponse::errorCode);
        return new Producer(id, response.producerId(), response.producerEpoch());
    }

    /** Returns the record's offset. A producer writes one record to a partition. */
    long write(String topic, int partition, String value, Optional<Producer> producer)
            throws IOException, InterruptedException {
        BatchBuilder batch = Records.builder(command.nowMs(), value);
        producer.ifPresent(
                own -> batch.producer(own.producerId(), own.epoch(), 0).transactional());
        if (producer.isPresent() && !raisesEpoch) {
            add(topic, partition, producer.get());
        }
        ProduceRequest request = Requests.produceRequest(-1, topic, partition, Records.records(batch))
                .transactionalId(producer.map(Producer::id).orElse(null));
        Function<ProduceResponse, ProduceResponse.PartitionProduceResponse> only =
                response -> response.responses().getFirst().partitionResponses().getFirst();
        ToIntFunction<ProduceResponse> error = response -> only.apply(response).errorCode();
        return only.apply(ask(topic, partition, ApiKey.PRODUCE, raisesEpoch ? 12 : 11, request, error))
                .baseOffset();
    }

    /** Sends one record to partition 0, once. */
    boolean tryToWrite(String topic, String value) throws IOException {
        var request = Requests.produceRequest(-1, topic, 0, Records.records(Records.builder(command.nowMs(), value)));
        var response = (ProduceResponse) command.send(led(topic, 0).leader(), ApiKey.PRODUCE, 11, request);
        return response.responses().getFirst().partitionResponses().getFirst().errorCode() == ErrorCode.NONE.code();
    }

    private void add(String topic, int partition, Producer producer) throws IOException, InterruptedException {
        var request = new AddPartitionsToTxnRequest()
                .v3AndBelowTransactionalId(producer.id())
                .v3AndBelowProducerId(producer.producerId())
                .v3AndBelowProducerEpoch(producer.epoch())
                .v3AndBelowTopics(
                        List.of(new AddPartitionsToTxnTopic().name(topic).partitions(List.of(partition))));
        ToIntFunction<AddPartitionsToTxnResponse> error = response -> response.resultsByTopicV3AndBelow()
                .getFirst()
                .resultsByPartition()
                .getFirst()
                .partitionErrorCode();
        ask(STATES, 0, ApiKey.ADD_PARTITIONS_TO_TXN, 3, request, error);
    }

    void end(Producer producer, boolean commits) throws IOException, InterruptedException {
        var request = new EndTxnRequest()
                .transactionalId(producer.id())
                .producerId(producer.producerId())
                .producerEpoch(producer.epoch())
                .committed(commits);
        ToIntFunction<EndTxnResponse> error = EndTxnResponse::errorCode;
        ask(STATES, 0, ApiKey.END_TXN, raisesEpoch ? 5 : 4, request, error);
    }

    private GroupOffsets group(String id) throws IOException {
        return new GroupOffsets(command, led("__consumer_offsets", 0).leader(), id, false);
    }

    void commit(String groupId, String topic, int partition, long offset) throws IOException, InterruptedException {
        insist(() -> {
            LedPartition log = led(topic, partition);
            var next = new GroupOffsets.Offset(log.partition(), log.topicId(), offset, "of " + groupId);
            return group(groupId).store(List.of(next)).partitions().getFirst().orThrow(Reply::reason);
        });
    }

    /** Commits an offset of partition 0 in the producer's transaction. */
    void commitIn(Producer producer, String groupId, String topic, long offset)
            throws IOException, InterruptedException {
        if (!raisesEpoch) {
            var addition = new AddOffsetsToTxnRequest()
                    .transactionalId(producer.id())
                    .producerId(producer.producerId())
                    .producerEpoch(producer.epoch())
                    .groupId(groupId);
            ToIntFunction<AddOffsetsToTxnResponse> refusal = AddOffsetsToTxnResponse::errorCode;
            ask(STATES, 0, ApiKey.ADD_OFFSETS_TO_TXN, 3, addition, refusal);
        }
        var partition = new TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition()
                .committedOffset(offset)
                .committedMetadata("of " + groupId);
        var request = new TxnOffsetCommitRequest()
                .transactionalId(producer.id())
                .producerId(producer.producerId())
                .producerEpoch(producer.epoch())
                .groupId(groupId)
                .topics(List.of(new TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic()
                        .name(topic)
                        .partitions(List.of(partition))));
        ToIntFunction<TxnOffsetCommitResponse> error =
                response -> response.topics().getFirst().partitions().getFirst().errorCode();
        ask("__consumer_offsets", 0, ApiKey.TXN_OFFSET_COMMIT, raisesEpoch ? 5 : 4, request, error);
    }

    /** Appends a record with a key to partition 0. */
    long writeKeyed(String topic, String key, String value) throws IOException, InterruptedException {
        BatchBuilder batch = new BatchBuilder();
        batch.append(command.nowMs(), Records.bytes(key), Records.bytes(value));
        ToIntFunction<ProduceResponse> error = response ->
                response.responses().getFirst().partitionResponses().getFirst().errorCode();
        var request = Requests.produceRequest(-1, topic, 0, Records.records(batch));
        ProduceResponse response = ask(topic, 0, ApiKey.PRODUCE, 11, request, error);
        return response.responses().getFirst().partitionResponses().getFirst().baseOffset();
    }

    /** The group's offsets in a topic, by partition. Checks their metadata. */
    Map<Integer, Long> committed(String groupId, String topic) throws IOException, InterruptedException {
        Uuid topicId = insist(() -> led(topic, 0)).topicId();
        List<GroupOffsets.Offset> offsets = insist(
                        () -> group(groupId).read(false).orThrow(Reply::reason))
                .stream()
                .filter(offset -> offset.topicId().equals(topicId))
                .toList();
        assertThat(offsets).allMatch(offset -> offset.metadata().equals("of " + groupId));
        return offsets.stream()
                .collect(Collectors.toMap(offset -> offset.partition().partition(), GroupOffsets.Offset::next));
    }

    long offset(String topic, int partition, long timestamp) throws IOException, InterruptedException {
        return insist(() -> {
            LedPartition log = led(topic, partition);
            var request = PartitionReads.request(List.of(log.partition()), PartitionReads.ANY_EPOCH, timestamp);
            return PartitionReads.offset(command, log.leader(), request).orThrow(Reply::reason);
        });
    }

    /** The values by their offsets, as a consumer with {@code read_committed} gets them. */
    SortedMap<Long, String> readCommitted(String topic, int partition) throws IOException, InterruptedException {
        SortedMap<Long, String> values = new TreeMap<>();
        long end = offset(topic, partition, PartitionReads.LATEST);
        for (long next = offset(topic, partition, PartitionReads.EARLIEST); next < end; ) {
            long from = next;
            next = insist(() -> readSome(led(topic, partition), from, values));
        }
        return values;
    }

    private long readSome(LedPartition log, long from, SortedMap<Long, String> values) throws IOException {
        var request = PartitionReads.fetchRequest(log, from, 1 << 20).isolationLevel((byte) 1);
        var data = command.ask(log.leader(), request, FetchResponse.class)
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
        Reply.of(data.errorCode(), null).orThrow(Reply::reason);
        Map<Long, Long> abortedFrom = new HashMap<>();
        Stream.ofNullable(data.abortedTransactions())
                .flatMap(List::stream)
                .forEach(each -> abortedFrom.put(each.producerId(), each.firstOffset()));
        long next = from;
        for (BatchCursor cursor = new BatchCursor(((BufferRecords) data.records()).buffer()); cursor.advance(); ) {
            RecordBatch batch = cursor.batch();
            next = batch.nextOffset();
            if (!batch.isControl()
                    && batch.baseOffset() < abortedFrom.getOrDefault(batch.producerId(), Long.MAX_VALUE)) {
                try (RecordReader records = RecordReader.open(batch, 1 << 20)) {
                    records.forEachRemaining(record -> values.put(
                            record.offset(),
                            UTF_8.decode(record.value().duplicate()).toString()));
                }
            }
        }
        if (next == from) {
            throw new IOException("a transaction is open at offset " + from + " of " + log.partition());
        }
        return next;
    }
}
