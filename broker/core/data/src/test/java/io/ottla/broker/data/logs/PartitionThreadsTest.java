package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests how the disk threads run their tasks. */
class PartitionThreadsTest {
    private final PartitionThreads threads = new PartitionThreads(1, 1, 1, () -> 0);

    @AfterEach
    void end() throws InterruptedException {
        threads.endFlushes();
        threads.endRest();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyALongCloseLeavesTheCpuToOthers() throws Exception {
        int usual = nice();
        assumeThat(usual).isLessThan(10);

        for (int close = 0; close < PartitionThreads.URGENT_CLOSES; close++) {
            assertThat(niceOfCloser()).isEqualTo(usual);
        }

        assertThat(niceOfCloser()).isEqualTo(10);
        assertThat(nice()).as("another thread").isEqualTo(usual);
    }

    private int niceOfCloser() throws Exception {
        CompletableFuture<Integer> nice = new CompletableFuture<>();
        threads.closers().submit(() -> nice.complete(nice()), failure -> {});
        return nice.get(20, TimeUnit.SECONDS);
    }

    /** The nice value of this thread, which is the 17th field after the thread's name. */
    private static int nice() {
        try {
            String stat = Files.readString(Path.of("/proc/thread-self/stat"));
            return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anErrorIsReportedAsAFailure() throws Exception {
        OutOfMemoryError broken = new OutOfMemoryError("of the test");
        CompletableFuture<Object> told = new CompletableFuture<>();
        threads.flushers()
                .submit(
                        () -> {
                            throw broken;
                        },
                        failure -> told.complete(failure.orElseThrow()));
        assertThat(told.get(20, TimeUnit.SECONDS)).isSameAs(broken);
    }
}
