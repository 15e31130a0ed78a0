package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Acked;
import io.ottla.bench.soak.history.Event.Committed;
import io.ottla.bench.soak.history.Event.Committing;
import io.ottla.bench.soak.history.Event.Failed;
import io.ottla.bench.soak.history.Event.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** A producer that notes all it does in the history. For use by one thread. */
final class Sender implements AutoCloseable {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    private static final int LONGER_THAN_ANY_OUTAGE_MS = 300_000;

    private final Stage stage;
    private final String client;
    private final Producer<Long, byte[]> producer;
    private final LongAdder acknowledged;
    private final LongAdder committed;
    private final LongAdder aborted;
    private long transaction = Event.NONE;
    private String logSuffix = "";

    Sender(Stage stage, String client, Map<String, Object> own) {
        this.stage = stage;
        this.client = client;
        Map<String, Object> settings = stage.settings(Map.of(
                "client.id",
                client,
                "linger.ms",
                20,
                "delivery.timeout.ms",
                LONGER_THAN_ANY_OUTAGE_MS,
                "max.block.ms",
                20_000,
                "compression.type",
                CODECS.get(Math.floorMod(client.hashCode(), CODECS.size()))));
        settings.putAll(own);
        producer = new KafkaProducer<>(settings, new LongSerializer(), new ByteArraySerializer());
        acknowledged = stage.counter("records acknowledged");
        committed = stage.counter("transactions committed");
        aborted = stage.counter("transactions aborted");
    }

    /** Returns a producer that has fenced the application's former ones. */
    static Sender transactional(Stage stage, Life life) {
        Sender sender = new Sender(
                stage, life.client(), Map.of("transactional.id", life.application(), "transaction.timeout.ms", 30_000));
        try {
            sender.producer.initTransactions();
            return sender;
        } catch (RuntimeException e) {
            sender.close();
            throw e;
        }
    }

    /** Sets the text after the names of the logs, for a topic whose name was used before. */
    void setLogSuffix(String suffix) {
        logSuffix = suffix;
    }

    CompletableFuture<Long> send(TopicPartition log) {
        return send(log, Event.NONE, false, Event.NONE);
    }

    /** Returns the record's offset, once it is acknowledged. */
    CompletableFuture<Long> send(TopicPartition log, long key, boolean isTombstone, long source) {
        long id = stage.nextId();
        stage.note(new Sent(client, id, log + logSuffix, key, isTombstone, transaction, source));
        ProducerRecord<Long, byte[]> record = new ProducerRecord<Long, byte[]>(
                log.topic(),
                log.partition(),
                key == Event.NONE ? null : key,
                isTombstone ? null : Payloads.value(id),
                Payloads.headers(id));
        CompletableFuture<Long> offset = new CompletableFuture<>();
        var unused = producer.send(record, (place, failure) -> {
            if (failure == null) {
                stage.note(new Acked(id, place.offset()));
                acknowledged.increment();
                offset.complete(place.offset());
            } else {
                stage.note(new Failed(id, failure.toString()));
                offset.completeExceptionally(failure);
            }
        });
        return offset;
    }

    void begin() {
        producer.beginTransaction();
        transaction = stage.nextId();
    }

    /** Commits or aborts, once the brokers have the records. After an exception, the producer must be closed. */
    void end(boolean commits) {
        producer.flush();
        if (commits) {
            stage.note(new Committing(transaction));
            producer.commitTransaction();
            stage.note(new Committed(transaction));
            committed.increment();
        } else {
            producer.abortTransaction();
            aborted.increment();
        }
        transaction = Event.NONE;
    }

    Producer<Long, byte[]> producer() {
        return producer;
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(5));
    }
}
