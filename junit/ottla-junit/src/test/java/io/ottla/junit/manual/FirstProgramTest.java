package io.ottla.junit.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first program of the page runs on a broker that has no topics yet. */
@Tag("full")
@Timeout(120)
@OttlaTest
class FirstProgramTest {
    private static final long CHECK_MS = 50;

    @Test
    void theProgramSendsAnOrderAndCommitsItsOffset(@BootstrapServers String bootstrap, Admin admin) throws Exception {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> program = thread.submit(() -> {
                ClientsExample.main(new String[] {bootstrap});
                return null;
            });
            try {
                while (!program.isDone() && committedOffset(admin) < 1) {
                    Thread.sleep(CHECK_MS);
                }
                assertThat(program).isNotDone();
            } finally {
                program.cancel(true);
            }
        }

        assertThat(Stored.in(bootstrap, "orders"))
                .map(record -> record.key() + " " + record.value())
                .containsExactly("ann {\"item\":\"pear\",\"count\":3}");
    }

    private static long committedOffset(Admin admin) throws ExecutionException, InterruptedException {
        OffsetAndMetadata committed = admin.listConsumerGroupOffsets("billing")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition("orders", 0));
        return committed == null ? 0 : committed.offset();
    }
}
