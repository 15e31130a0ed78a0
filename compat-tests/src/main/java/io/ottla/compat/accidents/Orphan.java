package io.ottla.compat.accidents;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** A power failure in a transaction. Its records were flushed, but the coordinator's entry was on no disk. */
final class Orphan {

    private static final TopicPartition STATES = new TopicPartition("__transaction_state", 0);
    private static final TopicPartition WRITTEN = Numbers.PARTITIONS.getFirst();

    private Orphan() {}

    /** Returns the time from the start until {@code read_committed} consumers get past the transaction. */
    static Optional<Duration> afterPowerFailure(ThreeNodes nodes) throws Exception {
        Map<Path, Long> flushed = new HashMap<>();
        Producer<Long, byte[]> producer = nodes.numbers().producer(Map.of("transactional.id", "writer"));
        long firstOffset;
        try {
            producer.initTransactions();
            nodes.awaitInSync();
            for (int id : List.of(1, 2, 3)) {
                Path segment = nodes.log(id, STATES).folder().resolve("00000000000000000000.log");
                flushed.put(segment, Files.size(segment));
            }
            producer.beginTransaction();
            firstOffset = producer.send(new ProducerRecord<>(WRITTEN.topic(), WRITTEN.partition(), -1L, new byte[1]))
                    .get()
                    .offset();
            nodes.numbers().write(10);
            nodes.kill(1, 2, 3);
        } finally {
            producer.close(Duration.ZERO);
        }
        for (Map.Entry<Path, Long> segment : flushed.entrySet()) {
            try (FileChannel file = FileChannel.open(segment.getKey(), StandardOpenOption.WRITE)) {
                file.truncate(segment.getValue());
            }
        }
        nodes.launch(1, 2, 3);
        Optional<Duration> pause = nodes.patience().time(() -> stableOffset(nodes) > firstOffset);
        nodes.operator().findsNote("transaction-aborted");
        return pause;
    }

    private static long stableOffset(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        return nodes.admin()
                .listOffsets(
                        Map.of(WRITTEN, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .partitionResult(WRITTEN)
                .get()
                .offset();
    }
}
