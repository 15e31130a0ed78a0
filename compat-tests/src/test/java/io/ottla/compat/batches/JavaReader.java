package io.ottla.compat.batches;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The {@link ReaderProcess} with Java's consumer. It runs on Kafka's class path, and so with Kafka's libraries. */
public final class JavaReader {
    private JavaReader() {}

    public static void main(String[] arguments) throws IOException {
        Map<String, Consumer<byte[], byte[]>> consumers = new HashMap<>();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            String[] words = command.split(" ", -1);
            TopicPartition partition = new TopicPartition(words[1], 0);
            long firstOffset = Long.parseLong(words[2]);
            long markerOffset = Long.parseLong(words[3]);
            var consumer =
                    consumers.computeIfAbsent(words[0] + words[1], key -> open(words[0], partition, firstOffset));
            String result = read(consumer, firstOffset, markerOffset);
            if (result.equals(ReaderProcess.UNREADABLE)) {
                consumer.seek(partition, markerOffset + 1);
            }
            System.out.println(result);
        }
    }

    private static Consumer<byte[], byte[]> open(String bootstrap, TopicPartition partition, long offset) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "auto.offset.reset",
                "none",
                "enable.metrics.push",
                false,
                "max.partition.fetch.bytes",
                1);
        var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        return consumer;
    }

    private static String read(Consumer<byte[], byte[]> consumer, long firstOffset, long markerOffset) {
        StringBuilder text = new StringBuilder();
        long nextOffset = firstOffset;
        try {
            while (true) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    if (record.offset() != nextOffset++) {
                        return ReaderProcess.UNREADABLE;
                    }
                    text.append(describe(record));
                    if (record.offset() == markerOffset) {
                        return "records " + checksum(text.toString().getBytes(UTF_8));
                    }
                }
            }
        } catch (KafkaException | OutOfMemoryError e) {
            // The consumer allocates the size that a record states.
            return ReaderProcess.UNREADABLE;
        }
    }

    private static String describe(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder line = new StringBuilder()
                .append(record.timestampType() == TimestampType.LOG_APPEND_TIME ? "stamped" : record.timestamp())
                .append(" " + checksum(record.key()) + " " + checksum(record.value()));
        for (Header header : record.headers()) {
            line.append(" " + checksum(header.key().getBytes(UTF_8)) + " " + checksum(header.value()));
        }
        return line + "\n";
    }

    private static String checksum(byte[] bytes) {
        if (bytes == null) {
            return "null";
        }
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return Long.toString(crc.getValue());
    }
}
