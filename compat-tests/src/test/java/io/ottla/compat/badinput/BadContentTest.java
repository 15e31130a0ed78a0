package io.ottla.compat.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends compressed batches that are wrong inside to a broker with default settings. Each follows 40 good requests on its
 * connection. It gets Kafka's answer, and a consumer gets all acknowledged records and no others.
 */
@Guarantee("checked-batches")
class BadContentTest extends OnBothTargets {
    private static final int GOOD_REQUESTS = 40;
    private static final int FEW_RECORDS = 5;

    /** These unpack to over 256 KiB, so Ottla checks them on another thread. */
    private static final int MANY_RECORDS = 3_000;

    private static final short TRANSACTIONAL_ATTRIBUTE = 0x10;
    private static final List<BadContent> ALL = List.of(BadContent.values());
    private static final List<BadContent> ONE_OF_EACH_KIND =
            List.of(BadContent.OFFSETS_FROM_300, BadContent.RECORD_MISSING, BadContent.PACKED_BYTES_END_HALFWAY);

    private final TopicPartition partition = new TopicPartition(uniqueTopic("bad-content"), 0);
    private final List<String> acknowledged = new ArrayList<>();
    private int version = Requests.PRODUCE_VERSION;

    /** Null for batches without a producer id. */
    private ProducerState identity;

    /** Null outside a transaction. */
    private String transactionalId;

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void smallBatchesGetKafkasAnswer(CompressionType codec) throws IOException {
        createTopic(Map.of());
        assertKafkasAnswers(ALL, new PackedRecords(codec, FEW_RECORDS));
        assertConsumerGetsTheAcknowledged();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void largeBatchesGetKafkasAnswer(CompressionType codec) throws IOException {
        createTopic(Map.of());
        assertKafkasAnswers(ALL, new PackedRecords(codec, MANY_RECORDS));
        assertConsumerGetsTheAcknowledged();
    }

    @ParameterizedTest
    @CsvSource({"GZIP, 3", "SNAPPY, 3", "LZ4, 3", "ZSTD, 7"})
    void theOldestRequestsAreCheckedToo(CompressionType codec, int oldestVersion) throws IOException {
        version = oldestVersion;
        createTopic(Map.of());
        assertKafkasAnswers(ONE_OF_EACH_KIND, new PackedRecords(codec, FEW_RECORDS));
        assertConsumerGetsTheAcknowledged();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void anIdempotentProducerGoesOnWithTheRefusedSequence(CompressionType codec) throws IOException {
        createTopic(Map.of());
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            takeIdentityOf(producer);
        }
        assertKafkasAnswers(ONE_OF_EACH_KIND, new PackedRecords(codec, FEW_RECORDS));
        assertConsumerGetsTheAcknowledged();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aTransactionCommitsWithoutTheRefusedBatches(CompressionType codec) throws IOException {
        createTopic(Map.of());
        transactionalId = partition.topic();
        Map<String, Object> settings = Map.of("transactional.id", transactionalId, "transaction.timeout.ms", 600_000);
        try (Producer<String, String> producer = Clients.producer(target, settings)) {
            producer.initTransactions();
            producer.beginTransaction();
            takeIdentityOf(producer);
            assertKafkasAnswers(ONE_OF_EACH_KIND, new PackedRecords(codec, FEW_RECORDS));
            producer.commitTransaction();
        }
        assertConsumerGetsTheAcknowledged();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aTopicWithAnotherCompressionCorrectsTheOffsets(CompressionType codec) throws IOException {
        createTopic(Map.of("compression.type", codec == CompressionType.LZ4 ? "gzip" : "lz4"));
        PackedRecords records = new PackedRecords(codec, FEW_RECORDS);

        assertThat(answerTo(BadContent.OFFSETS_FROM_300, records)).isEqualTo(Errors.NONE);
        assertThat(answerTo(BadContent.RECORD_MISSING, records)).isEqualTo(Errors.INVALID_RECORD);
        assertConsumerGetsTheAcknowledged();
    }

    /** The records have old timestamps, and Kafka first applies retention 30 s after its start, whatever the interval. */
    private void createTopic(Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(configs);
        all.put("retention.ms", "-1");
        Clients.createTopic(target, partition.topic(), 1, all);
    }

    /** Lets the producer write the first record. The later batches have its id and epoch. */
    private void takeIdentityOf(Producer<String, String> producer) {
        var unused = producer.send(new ProducerRecord<>(partition.topic(), "first"));
        producer.flush();
        acknowledged.add("first");
        try (Admin admin = Clients.admin(target)) {
            identity = Clients.get(admin.describeProducers(List.of(partition)).partitionResult(partition))
                    .activeProducers()
                    .getFirst();
        }
    }

    private void assertKafkasAnswers(List<BadContent> faults, PackedRecords records) throws IOException {
        Map<BadContent, Errors> answers = new EnumMap<>(BadContent.class);
        Map<BadContent, Errors> expected = new EnumMap<>(BadContent.class);
        for (BadContent fault : faults) {
            answers.put(fault, answerTo(fault, records));
            expected.put(fault, fault.error(records.codec()));
        }
        assertThat(answers).containsExactlyEntriesOf(expected);
    }

    /** Sends the bad batch between good ones, on a new connection. */
    private Errors answerTo(BadContent fault, PackedRecords records) throws IOException {
        ByteBuffer good = new PackedRecords(records.codec(), 1).good();
        try (RawConnection connection = new RawConnection(target)) {
            for (int i = 0; i < GOOD_REQUESTS; i++) {
                assertThat(send(connection, good)).isEqualTo(Errors.NONE);
            }
            Errors answer = send(connection, fault.in(records));
            assertThat(send(connection, good)).as("after %s", fault).isEqualTo(Errors.NONE);
            return answer;
        }
    }

    private Errors send(RawConnection connection, ByteBuffer batch) throws IOException {
        ProduceRequestData request =
                Requests.produceBody(partition.topic(), -1, withIdentity(batch)).setTransactionalId(transactionalId);
        connection.sendFrame(Requests.frame(ApiKeys.PRODUCE, version, request));
        Errors answer =
                Errors.forCode(Requests.produced(connection.receiveFrame().orElseThrow(), version)
                        .errorCode());
        if (answer == Errors.NONE) {
            IntStream.range(0, batch.getInt(Batches.COUNT))
                    .mapToObj(PackedRecords::value)
                    .forEach(acknowledged::add);
        }
        return answer;
    }

    private ByteBuffer withIdentity(ByteBuffer batch) {
        if (identity == null) {
            return batch;
        }
        return Batches.changed(batch, bytes -> {
            bytes.putLong(Batches.PRODUCER_ID, identity.producerId());
            bytes.putShort(Batches.PRODUCER_EPOCH, (short) identity.producerEpoch());
            bytes.putInt(Batches.BASE_SEQUENCE, acknowledged.size());
            if (transactionalId != null) {
                bytes.putShort(
                        Batches.ATTRIBUTES, (short) (bytes.getShort(Batches.ATTRIBUTES) | TRANSACTIONAL_ATTRIBUTE));
            }
        });
    }

    private void assertConsumerGetsTheAcknowledged() {
        try (Consumer<String, String> consumer =
                Clients.consumer(target, Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            List<ConsumerRecord<String, String>> records = Clients.poll(consumer, acknowledged.size());

            assertThat(records.stream().map(ConsumerRecord::value).toList()).isEqualTo(acknowledged);
            assertThat(records.stream().map(ConsumerRecord::offset).toList())
                    .isEqualTo(LongStream.range(0, acknowledged.size()).boxed().toList());
        }
    }
}
