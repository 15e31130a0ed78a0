package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Unread responses of other clients keep files of the workers' shard open. */
class UnreadDeliveriesTest {
    private final SimulatedQueue queue = new SimulatedQueue(SimulatedBroker.start(1), Optional.empty());
    private final List<LogSlice> unread = new ArrayList<>();

    @BeforeEach
    void fill() {
        queue.append(0, "a");
        queue.append(1, "b");
    }

    private void keepOpen(int files) {
        queue.broker.createTopic("other", files);
        for (int partition = 0; partition < files; partition++) {
            queue.requests.appendAll("other", partition, "x");
            unread.add(
                    (LogSlice) queue.broker.partition("other", partition).log().read(0, 1, AtLeast.ONE_BATCH, 1));
        }
    }

    @Test
    void withHalfOfTheFilesTakenAWorkerGetsOnePartitionAtATime() {
        keepOpen(SimulatedBroker.OPEN_FILES / 2);
        Worker worker = queue.worker(0, 1);
        assertThat(worker.fetch().acquired()).hasSize(1);
        assertThat(worker.fetch().acquired()).hasSize(1);
    }

    @Test
    void withoutAFileAWorkerIsToldToRetryAndNoDeliveryIsCounted() {
        keepOpen(SimulatedBroker.OPEN_FILES * 7 / 8);
        Worker worker = queue.worker(0).fetch();
        assertThat(worker.answers().getFirst().errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());

        unread.forEach(LogSlice::release);

        assertThat(worker.fetch().acquired()).containsExactly("0:0-0 x1");
    }
}
