package io.ottla.tools.read;

import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.Options;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs the parts of {@code ottla read} that need no schemas, so that the archive of the tools gets their classes and
 * lambdas. The jars for schemas are not on the archive's class path.
 */
public final class ReadRehearsal {
    private ReadRehearsal() {}

    /** @param topic has a few records */
    public static void run(String server, String topic) {
        Options options = ReadCommand.optionsIn(List.of(topic, ClientSettings.SERVERS, server));
        Selection selection = Selection.of(options, ZonedDateTime.now(ZoneId.systemDefault()));
        Map<String, Object> settings = ClientSettings.ofConsumer(ClientSettings.of(options));
        settings.put("isolation.level", "read_committed");
        HighWatermarks highWatermarks = HighWatermarks.ask(settings, selection);
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings)) {
            Bounds bounds = new Bounds(consumer, selection, partitions -> highWatermarks.await());
            Scan scan = new Scan(consumer, Printer.ofStandardOutput());
            Map<TopicPartition, Range> ranges = bounds.ranges();
            TimeOrder.isNeeded(scan, ranges, bounds.partitionCounts());
            bounds.beyondEnds();
            new LastRecords(scan, bounds, ranges, 1).read(record -> true, record -> Scan.Next.RECORD);
        }
    }
}
