package io.ottla.tools.write;

import io.ottla.broker.text.placement.KeySample;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Failures;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.Part;
import io.ottla.tools.scan.KeySampling;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads the keys that the written topic already has, and its newest records. The user may lack the right to do so. */
final class TopicKeys {
    private static final Duration OFFSETS_TIMEOUT = Duration.ofSeconds(10);

    /** A search of more offsets takes long enough to be announced. */
    private static final long QUIET_OFFSETS_MAX = 1_000_000;

    // The newest records that show if the topic has schemas.
    private static final int NEWEST_PARTITIONS_MAX = 3;
    private static final int NEWEST_OFFSETS_MAX = 5;

    private final Consumer<byte[], byte[]> consumer;
    private final String topic;
    private final Scan.Observer observer;
    private final Scan scan;
    private Optional<KeySample> sample;
    private Map<Part, Boolean> haveSchemas;
    private String problem = "";

    TopicKeys(Consumer<byte[], byte[]> consumer, String topic, Scan.Observer observer) {
        this.consumer = consumer;
        this.topic = topic;
        this.observer = observer;
        this.scan = new Scan(consumer, observer);
    }

    /** Returns some of the newest keys, and of the oldest if the newest prove no hash. Empty if the topic cannot be read. */
    Optional<KeySample> sample() {
        if (sample == null) {
            sample = read(logs -> {
                KeySampling sampling = new KeySampling(scan, logs).withNewest();
                return (sampling.sample().bestFit(logs.size()).isProven() ? sampling : sampling.withOldest()).sample();
            });
        }
        return sample;
    }

    /** Tells if this part names a schema in all of the newest records. Empty if it is null in all, or they cannot be read. */
    Optional<Boolean> newestHaveSchemas(Part part) {
        if (haveSchemas == null) {
            haveSchemas = read(this::schemasAtEnds).orElse(Map.of());
        }
        return Optional.ofNullable(haveSchemas.get(part));
    }

    private Map<Part, Boolean> schemasAtEnds(Map<TopicPartition, Range> logs) {
        Map<TopicPartition, Range> ends = new HashMap<>();
        logs.forEach((partition, log) -> {
            if (!log.isEmpty() && ends.size() < NEWEST_PARTITIONS_MAX) {
                ends.put(partition, log.within(new Range(log.end() - NEWEST_OFFSETS_MAX, Long.MAX_VALUE)));
            }
        });
        Map<Part, Boolean> found = new EnumMap<>(Part.class);
        scan.read(ends, record -> {
            for (Part part : Part.values()) {
                if (part.of(record) != null) {
                    // A small binary number looks like the id 0, which no schema has.
                    boolean hasSchema = Decoded.framed(part, part.of(record), record.headers())
                            .filter(framed -> !(framed.pointer() instanceof Framed.Id id) || id.id() > 0)
                            .isPresent();
                    found.merge(part, hasSchema, Boolean::logicalAnd);
                }
            }
            return Scan.Next.RECORD;
        });
        return found;
    }

    /** Passes on the key and the partition of each record with a value. Returns false if the topic cannot be read. */
    boolean forEach(ObjIntConsumer<byte[]> action) {
        return read(logs -> {
                    long offsets = logs.values().stream()
                            .mapToLong(log -> log.end() - log.from())
                            .sum();
                    if (offsets > QUIET_OFFSETS_MAX) {
                        observer.warn(String.format(
                                Locale.ROOT,
                                "searching up to %,d records for the keys of tombstones; --no-lookup skips that",
                                offsets));
                    }
                    return scan.read(logs, record -> {
                        if (record.key() != null && record.value() != null) {
                            action.accept(record.key(), record.partition());
                        }
                        return Scan.Next.RECORD;
                    });
                })
                .isPresent();
    }

    /** Why the topic cannot be read. */
    String problem() {
        return problem;
    }

    private <T> Optional<T> read(Function<Map<TopicPartition, Range>, T> reader) {
        if (!problem.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(reader.apply(logs()));
        } catch (KafkaException | FailedException failure) {
            problem = Failures.describe(failure).split("; ", 2)[0];
            return Optional.empty();
        } finally {
            // This frees the records that were fetched ahead.
            consumer.unsubscribe();
        }
    }

    private Map<TopicPartition, Range> logs() {
        List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
        consumer.assign(partitions);
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions, OFFSETS_TIMEOUT);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, OFFSETS_TIMEOUT);
        Map<TopicPartition, Range> logs = new HashMap<>();
        partitions.forEach(partition -> logs.put(partition, new Range(starts.get(partition), ends.get(partition))));
        return logs;
    }
}
