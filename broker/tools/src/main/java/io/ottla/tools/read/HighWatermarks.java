package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * The ends of the chosen partitions with their open transactions. A consumer of committed records cannot ask for these,
 * so a second consumer does, while the first one connects.
 */
final class HighWatermarks implements Runnable {
    private final Map<String, Object> settings;
    private final Selection selection;
    private final CompletableFuture<Map<TopicPartition, Long>> ends = new CompletableFuture<>();

    private HighWatermarks(Map<String, Object> ofCommitted, Selection selection) {
        this.settings = new HashMap<>(ofCommitted);
        this.settings.put("isolation.level", "read_uncommitted");
        this.selection = selection;
    }

    static HighWatermarks ask(Map<String, Object> ofCommitted, Selection selection) {
        HighWatermarks asked = new HighWatermarks(ofCommitted, selection);
        Thread.ofPlatform().daemon().start(asked);
        return asked;
    }

    @Override
    public void run() {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings)) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (String topic : selection.topics()) {
                partitions.addAll(selection.partitionsOf(
                        topic, consumer.partitionsFor(topic).size()));
            }
            consumer.assign(partitions);
            ends.complete(consumer.endOffsets(partitions));
        } catch (RuntimeException | Error failure) {
            ends.completeExceptionally(failure);
        }
    }

    /** Waits for the offsets, and throws what the consumer has thrown. */
    Map<TopicPartition, Long> await() {
        try {
            return ends.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause
                    ? cause
                    : new FailedException(failure.getCause().toString());
        }
    }
}
