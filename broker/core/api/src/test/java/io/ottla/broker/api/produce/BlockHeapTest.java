package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceRequest;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which checks of snappy may run at the same time. */
@Timeout(60)
class BlockHeapTest {
    private final BlockHeap heap = new BlockHeap(10_000);

    @ParameterizedTest
    @CsvSource({"1500, TERMINATED", "2000, WAITING", "20000, WAITING"})
    void aSecondCheckWaitsUnlessBothBlocksFit(int valueBytes, Thread.State expected) throws InterruptedException {
        ProduceRequest request = request(valueBytes);
        Thread second = new Thread(() -> heap.withRoomFor(request, () -> true));

        assertThat(heap.withRoomFor(request, () -> runUntilItRests(second))).isEqualTo(expected);
        second.join();
    }

    @Test
    void aUsualBlockNeverWaits() {
        ProduceRequest small = request(10);
        Thread usual = new Thread(() -> heap.withRoomFor(small, () -> true));

        assertThat(heap.withRoomFor(request(20_000), () -> runUntilItRests(usual)))
                .isEqualTo(Thread.State.TERMINATED);
    }

    @Test
    void malformedBytesAreLeftToTheCheck() {
        ByteBuffer sound =
                Records.builder(0, "value").compression(Compression.SNAPPY).build();
        for (int length = -1; length < sound.limit(); length++) {
            ProduceRequest request =
                    Requests.produceRequest(1, "topic", 0, new BufferRecords(sound.putInt(Long.BYTES, length)));
            assertThat(heap.withRoomFor(request, () -> "checked")).isEqualTo("checked");
        }
    }

    private static ProduceRequest request(int valueBytes) {
        BatchBuilder batch =
                new BatchBuilder().compression(Compression.SNAPPY).append(0, new byte[1], new byte[valueBytes]);
        return Requests.produceRequest(1, "topic", 0, Records.records(batch));
    }

    private static Thread.State runUntilItRests(Thread thread) {
        thread.start();
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TERMINATED) {
            Thread.onSpinWait();
        }
        return thread.getState();
    }
}
