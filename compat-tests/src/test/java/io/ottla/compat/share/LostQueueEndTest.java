package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** A power failure takes the end of a single broker's log, but leaves the acknowledgements of its records. */
class LostQueueEndTest {
    @Test
    void recordsThatReuseTheOffsetsAreDelivered() throws Exception {
        try (QueueBroker broker = QueueBroker.start(TargetKind.OTTLA);
                WorkQueue queue = new WorkQueue(broker)) {
            Path log = broker.target().dataFolder().resolve(queue.name + "-0/00000000000000000000.log");
            queue.append(3);
            byte[] onDisk = Files.readAllBytes(log);
            queue.append(1);
            try (var worker = queue.consumer(Map.of())) {
                assertThat(WorkQueue.next(worker)).hasSize(4);
                worker.commitSync();
            }
            broker.target().kill();
            Files.write(log, onDisk);

            broker.target().start();
            try (var producer = Clients.producer(broker.target(), Map.of())) {
                producer.send(new ProducerRecord<>(queue.name, 0, null, "x")).get();
                producer.send(new ProducerRecord<>(queue.name, 0, null, "y")).get();
            }

            assertThat(WorkQueue.next(queue.consumer(Map.of())))
                    .map(ConsumerRecord::value)
                    .containsExactly("x", "y");
        }
    }
}
