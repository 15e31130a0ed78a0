package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.WrittenRange;
import io.ottla.storage.disk.sim.SimulatedPages;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SteadyWritebackTest {
    private static final int MIB = 1 << 20;
    private static final int STEP = WrittenRange.STEP_BYTES;

    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @Test
    void manyLogsAreWrittenBackOneByOneAsFastAsTheyGrow() {
        SteadyWriteback writeback =
                new SteadyWriteback(8 * MIB, broker.shards.all().getFirst(), DiskWork::run);
        SimulatedPages pages = broker.disk.pages();
        List<AdvisedFile> logs = IntStream.range(0, 50)
                .mapToObj(log -> pages.advised(Path.of("log-" + log)))
                .toList();

        for (long round = 0; round < 5; round++) {
            for (int log = 0; log < 50; log++) {
                int before = pages.writebacks().size();
                writeback.add(WrittenRange.of(logs.get(log), round * STEP, (round + 1) * STEP));
                broker.settle();
                assertThat(pages.writebacks()).hasSizeBetween(before, round == 0 ? 0 : before + 1);
            }
        }

        long writtenBytes =
                pages.writebacks().stream().mapToLong(bytes -> bytes).sum();
        assertThat(5 * 50 * STEP - writtenBytes).isBetween(7L * MIB, 8L * MIB);
        assertThat(pages.writebacks()).allMatch(bytes -> bytes >= 2 * STEP);
    }
}
