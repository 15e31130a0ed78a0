package io.ottla.bench.volume;

import io.ottla.bench.volume.Report.Unit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** A bit flips early in a log of node 1. A consumer meets it while node 2 is stopped, so writes need the damaged replica. */
record FlippedBits(AgedNodes nodes, Report report) implements Trial {
    @Override
    public void run() throws IOException, InterruptedException {
        flipIn("plain", nodes.topics().events().partitions().getFirst());
        nodes.restore();
        flipIn("compacted", nodes.topics().keys().partitions().getFirst());
    }

    private void flipIn(String kind, TopicPartition partition) throws IOException, InterruptedException {
        ReplicaFiles replica = nodes.replica(1, partition);
        nodes.stop(List.of(1));
        nodes.awaitOut(1);
        long damagedOffset = replica.flipBit();
        long bytesBefore = nodes.bytesReceived(1);
        nodes.restore();
        nodes.stop(List.of(2));
        try (Probe writes = new Probe(nodes, List.of(partition));
                Consumer<Long, byte[]> consumer = new KafkaConsumer<>(
                        nodes.client(Map.of("max.partition.fetch.bytes", 1)),
                        new LongDeserializer(),
                        new ByteArrayDeserializer())) {
            if (replica.hasSoundBatch(damagedOffset)) {
                throw new IllegalStateException("the repair came before node 2 had stopped");
            }
            consumer.assign(List.of(partition));
            report.happens(kind + ": read, repaired and in sync", nodes.time(() -> {
                consumer.seek(partition, damagedOffset);
                var records = consumer.poll(Duration.ofSeconds(1)).records(partition);
                return !records.isEmpty()
                        && records.getFirst().offset() == damagedOffset
                        && replica.hasSoundBatch(damagedOffset)
                        && nodes.outOfSync(List.of(1, 3)).isEmpty();
            }));
            Probe.Result result = writes.end();
            report.atMost(kind + ": failed writes", Unit.COUNT, result.failures(), 0);
            report.note(kind + ": longest wait of a write", Unit.MILLISECONDS, result.longestWaitMs());
        }
        // A repair that has waited for the third replica still counts.
        nodes.start(List.of(2));
        nodes.await("the repair", () -> replica.hasSoundBatch(damagedOffset));
        nodes.awaitInSync(AgedNodes.IDS);
        report.atMost(
                kind + ": network",
                Unit.BYTES,
                nodes.bytesReceived(1) - bytesBefore,
                nodes.topics().size().segmentBytes());
    }
}
