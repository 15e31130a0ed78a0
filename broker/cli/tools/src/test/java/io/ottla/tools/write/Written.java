package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.registry.LazyRegistry;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;

/** Runs {@code ottla write t} into fake logs, with the choices of Kafka's producer. */
final class Written {
    /** The timestamp of a record that has none. */
    static final long NOW_MS = 1_900_000_000_000L;

    private Written() {}

    static List<String> into(FakeLogs logs, LazyRegistry registry, String input, String... arguments) {
        return into(logs, registry, input.getBytes(UTF_8), arguments);
    }

    /** Returns the warnings. */
    static List<String> into(FakeLogs logs, LazyRegistry registry, byte[] input, String... arguments) {
        List<String> warnings = new ArrayList<>();
        Writing writing = new Writing("t", WriteOptions.parse(List.of(arguments)), registry, warnings::add);
        writing.lookInto(logs);
        writing.drafts(new ByteArrayInputStream(input))
                .forEach(draft ->
                        writing.recordsOf(draft, logs.partitionCount()).forEach(record -> append(logs, record)));
        writing.report();
        return warnings;
    }

    private static void append(FakeLogs logs, ProducerRecord<byte[], byte[]> record) {
        int byKey = record.key() == null ? 0 : Utils.toPositive(Utils.murmur2(record.key())) % logs.partitionCount();
        var stored = logs.add(
                record.partition() == null ? byKey : record.partition(),
                record.timestamp() == null ? NOW_MS : record.timestamp(),
                textOf(record.key()),
                textOf(record.value()));
        record.headers().forEach(stored.headers()::add);
    }

    /** Each byte becomes one character. */
    static String textOf(byte[] bytes) {
        return bytes == null ? null : new String(bytes, ISO_8859_1);
    }
}
