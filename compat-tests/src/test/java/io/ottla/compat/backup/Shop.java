package io.ottla.compat.backup;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;

/**
 * A Streams application with exactly-once, a repartition topic and RocksDB, and the clients around it. It lists each
 * order's number in its customer's account, so the accounts show which input is lost or doubled.
 */
final class Shop implements AutoCloseable {
    static final String ORDERS = "orders";
    static final String ACCOUNTS = "accounts";
    static final int PARTITIONS = 2;

    private static final int CUSTOMERS = 7;
    private static final Schema ORDER = SchemaBuilder.record("Order")
            .fields()
            .requiredInt("number")
            .requiredString("customer")
            .endRecord();
    private static final Schema ACCOUNT = SchemaBuilder.record("Account")
            .fields()
            .name("numbers")
            .type()
            .array()
            .items()
            .intType()
            .noDefault()
            .endRecord();

    private final Map<String, Object> connection;
    private final Serde<GenericRecord> avro;
    private final Producer<String, GenericRecord> producer;
    private final KafkaStreams streams;
    private volatile Throwable failure;

    /** Starts without local state. */
    Shop(Target node, String registry) {
        connection = Map.of(
                "bootstrap.servers", node.bootstrap(), "isolation.level", "read_committed", "fetch.max.wait.ms", 50);
        avro = RegisteredAvro.at(registry);
        producer = new KafkaProducer<>(connection, new StringSerializer(), avro.serializer());
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(ORDERS, Consumed.with(Serdes.String(), avro))
                .groupBy((key, order) -> order.get("customer").toString(), Grouped.with(Serdes.String(), avro))
                .aggregate(
                        () -> account(Stream.empty()),
                        (customer, order, before) ->
                                account(Stream.concat(numbersIn(before), Stream.of(numberOf(order)))),
                        Materialized.with(Serdes.String(), avro))
                .toStream()
                .to(ACCOUNTS);
        Properties settings = new Properties();
        settings.put("bootstrap.servers", node.bootstrap());
        settings.put("application.id", "shop");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("state.dir", node.settings().workFolder().resolve("state").toString());
        // Streams then deletes repartitioned records while a backup runs.
        settings.put("repartition.purge.interval.ms", 1_000);
        streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(thrown -> {
            failure = thrown;
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    private static GenericRecord account(Stream<Integer> numbers) {
        return new GenericRecordBuilder(ACCOUNT)
                .set("numbers", numbers.toList())
                .build();
    }

    private static Stream<Integer> numbersIn(GenericRecord account) {
        return ((List<?>) account.get("numbers")).stream().map(Integer.class::cast);
    }

    private static Integer numberOf(GenericRecord order) {
        return (Integer) order.get("number");
    }

    Future<RecordMetadata> order(int number) {
        GenericRecord order = new GenericRecordBuilder(ORDER)
                .set("number", number)
                .set("customer", "customer-" + number % CUSTOMERS)
                .build();
        return producer.send(new ProducerRecord<>(ORDERS, number % PARTITIONS, null, order));
    }

    /** The numbers in the input. */
    List<Integer> ordered() {
        List<Integer> numbers = new ArrayList<>();
        try (var reader = reader(ORDERS)) {
            Map<TopicPartition, Long> ends = reader.endOffsets(reader.assignment());
            Clients.poll(reader, ends.values().stream().mapToInt(Long::intValue).sum())
                    .forEach(record -> numbers.add(numberOf(record.value())));
        }
        return numbers;
    }

    /** Waits until the newest accounts have these numbers, and returns all that they have. */
    List<Integer> awaitBooked(List<Integer> numbers) {
        Map<String, GenericRecord> accounts = new HashMap<>();
        Supplier<List<Integer>> booked =
                () -> accounts.values().stream().flatMap(Shop::numbersIn).toList();
        Supplier<List<Integer>> missing = () -> numbers.stream()
                .filter(Predicate.not(Set.copyOf(booked.get())::contains))
                .toList();
        try (var reader = reader(ACCOUNTS)) {
            Await.until(
                    Duration.ofMinutes(2),
                    () -> "the orders " + missing.get() + "; Streams is " + streams.state(),
                    () -> {
                        if (failure != null) {
                            throw new AssertionError("the application has failed", failure);
                        }
                        reader.poll(Duration.ofMillis(100))
                                .forEach(record -> accounts.put(record.key(), record.value()));
                        return missing.get().isEmpty();
                    });
        }
        return booked.get();
    }

    private Consumer<String, GenericRecord> reader(String topic) {
        var reader = new KafkaConsumer<>(connection, new StringDeserializer(), avro.deserializer());
        reader.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList());
        reader.seekToBeginning(reader.assignment());
        return reader;
    }

    @Override
    public void close() {
        producer.close();
        streams.close();
    }
}
