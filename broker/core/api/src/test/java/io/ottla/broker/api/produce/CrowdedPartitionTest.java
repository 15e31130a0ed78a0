package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.SlowDisks;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.ProducerSnapshot;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partition with very many producers keeps the turns of its shard short. */
class CrowdedPartitionTest {
    private static final int PRODUCERS = 60_000;

    private final SimulatedBroker broker = SimulatedBroker.start(1, Map.of("producer.id.expiration.ms", "5000"));
    private final Requests requests = new Requests(broker);
    private PartitionLog log;

    @BeforeEach
    void addProducers() {
        broker.createTopic("topic", 1, "segment.ms", "1000");
        requests.appendAll("topic", 0, "first");
        log = broker.partition("topic", 0).log();
        var entries = LongStream.range(0, PRODUCERS)
                .mapToObj(id -> new ProducerSnapshot.Entry(id, (short) 0, 0, 0, 0, broker.nowMs(), -1, -1));
        log.producers().restore(new ProducerSnapshot(entries.toList()), 1);
    }

    @Test
    void anotherThreadWritesTheSnapshotOfARoll() throws Exception {
        Queue<Runnable> writes = new ArrayDeque<>();
        DiskWork writers = (task, done) -> writes.add(() -> DiskWork.run(task, done));
        new SlowDisks(broker.shards, () -> 0, dir -> writers).watch(broker.service.partitions());
        broker.advance(2_000);
        Path snapshot = log.folder().resolve("00000000000000000001.snapshot");

        var answer = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", 0, Records.records(Records.builder(broker.nowMs(), "second"))));
        broker.settle();
        assertThat(AtomicFile.read(broker.disk, snapshot)).isEmpty();

        while (!writes.isEmpty()) {
            writes.remove().run();
            broker.settle();
        }
        assertThat(answer.response()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .baseOffset())
                .isEqualTo(1);
        assertThat(ProducerSnapshot.decode(
                                AtomicFile.read(broker.disk, snapshot).orElseThrow())
                        .entries())
                .hasSize(PRODUCERS);
    }

    @Test
    void oneCheckGoesOnUntilAllHaveExpired() {
        broker.advance(599_000);
        assertThat(log.producers().producerCount()).isEqualTo(PRODUCERS);

        broker.advance(60_000);

        assertThat(log.producers().producerCount()).isZero();
    }
}
