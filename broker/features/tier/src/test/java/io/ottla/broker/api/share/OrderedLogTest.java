package io.ottla.broker.api.share;

import static io.ottla.broker.api.share.SimulatedQueue.ACCEPT;
import static io.ottla.broker.api.share.SimulatedQueue.REJECT;
import static io.ottla.broker.api.share.SimulatedQueue.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.tier.read.RemoteSide;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.BufferRecords;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A share group that keeps each key's order, on a log that is remote or damaged. */
class OrderedLogTest {
    private final SimulatedQueue queue =
            new SimulatedQueue(SimulatedBroker.start(1, RemoteSide.SETTINGS), Optional.empty());
    private final RemoteSide remote = new RemoteSide(queue.broker);

    @BeforeEach
    void keepOrder() {
        queue.set("ottla.share.order", "key");
    }

    private BufferRecords batch(String... keys) {
        BatchBuilder batch = new BatchBuilder();
        for (String key : keys) {
            batch.append(queue.broker.nowMs(), Records.bytes(key), Records.bytes(key));
        }
        return Records.records(batch);
    }

    private void append(String... keys) {
        queue.requests.append(TOPIC, 0, batch(keys));
    }

    private PartitionLog log() {
        return queue.broker.partition(TOPIC, 0).log();
    }

    @Test
    void aGroupBeforeTheStartOfTheLogGetsTheRemoteRecords() {
        append("gone");
        append("a");
        remote.moveAll(TOPIC, 0);
        append("a", "b");
        log().advanceLogStartOffset(1);
        queue.states.hold();

        Worker worker = queue.worker(0).fetch();
        queue.letStatesAnswer();
        remote.work();

        assertThat(worker.acquired()).startsWith("0:1-1 x1").doesNotContain("0:2-2 x1");
    }

    @Test
    void unpackedRecordsNeedNoSecondDownload() {
        append("a", "a");
        remote.moveAll(TOPIC, 0);
        Worker first = queue.worker(0).fetch();
        remote.work();
        queue.broker.advance(25_000);
        Worker second = queue.worker(0).fetch();

        first.acknowledge(0, ACCEPT);

        assertThat(second.acquired()).containsExactly("0:1-1 x1");
    }

    /** The log counts the batch as cached, so no cold read checks it. */
    private void appendDamaged(String key) throws IOException {
        append(key);
        queue.broker.disk.flipBit(log().folder().resolve("00000000000000000000.log"), 8 * (log().sizeBytes() - 2));
    }

    @Test
    void aDamagedRecordGetsNoNewChecksum() throws IOException {
        append("a");
        appendDamaged("b");

        Worker worker = queue.worker(0).fetch();
        queue.broker.advance(2_000);

        assertThat(Records.values(worker.answers().getFirst().records())).containsExactly("0:a");
        worker.fetch(request -> request.maxWaitMs(0));
        assertThat(worker.fetchError()).isEqualTo(ErrorCode.CORRUPT_MESSAGE);
    }

    @Test
    void anErrorEndsWhenItsRecordsAreDeleted() throws IOException {
        appendDamaged("a");
        log().coldReads().distrust();
        Worker worker = queue.worker(0).fetch(request -> request.maxWaitMs(500));
        queue.broker.advance(1_000);
        assertThat(worker.fetchError()).isEqualTo(ErrorCode.CORRUPT_MESSAGE);

        log().advanceLogStartOffset(1);
        worker.fetch(request -> request.maxWaitMs(0));

        assertThat(worker.answers()).allMatch(answer -> answer.errorCode() == 0);
    }

    @Test
    void theOrderCanEndWhileAReadFails() throws IOException {
        appendDamaged("a");
        queue.states.hold();
        Worker worker = queue.worker(0).fetch();
        queue.states.letGo();
        queue.broker.turnShards();
        queue.broker.turnShards();

        queue.setWithoutSettling("ottla.share.order", "none");
        queue.broker.advanceShardsOnly(1_000);
        queue.broker.turnShards();
        queue.broker.turnShards();
        queue.broker.settle();

        assertThat(worker.acknowledge(0, REJECT).acknowledgeError()).isEqualTo(ErrorCode.NONE);
    }
}
