package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a log can move to another data folder even if it is truncated during the move. */
class MoveOfTruncatedLogTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @Test
    void theCopyGetsTheNewRecordEvenIfItsFolderWasFull() {
        broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a", "b", "c");
        PartitionLog log = broker.partition("topic", 0).log();
        Path to = orderMove(log);
        broker.turnShards();
        broker.runCopies();

        log.truncateTo(2, broker.nowMs());
        log.stage(Records.builder(broker.nowMs(), "d").build(), AppendOrigin.CLIENT, 0, broker.nowMs());
        log.write();
        broker.leaveRoomFor(0);
        broker.turnShards();
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(5_000);

        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(to);
        requests.appendAll("topic", 0, "e");
        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:a", "1:b", "2:d", "3:e");
    }

    @Test
    void theUnfinishedCopyIsDeletedBeforeTheNextCopy() {
        String large = "v".repeat(900_000);
        broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, large, large, large);
        PartitionLog log = broker.partition("topic", 0).log();
        Path to = orderMove(log);
        for (int piece = 0; piece < 2; piece++) {
            broker.turnShards();
            broker.runCopies();
        }

        log.truncateTo(1, broker.nowMs());
        broker.leaveRoomFor(100_000);
        broker.advance(5_000);

        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(to);
    }

    @Test
    void theLogMovesEvenIfItIsTruncatedWhileASliceIsCopied() {
        broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a", "b", "c");
        PartitionLog log = broker.partition("topic", 0).log();
        Path to = orderMove(log);
        broker.turnShards();

        log.truncateTo(1, broker.nowMs());
        broker.runCopies();
        broker.advance(5_000);

        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(to);
        requests.appendAll("topic", 0, "d");
        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:a", "1:d");
    }

    /** Orders the move of the log to the other data folder. Returns that folder. */
    private Path orderMove(PartitionLog log) {
        Path from = log.folder().getParent();
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        broker.service
                .moves()
                .order(List.of(new ReplicaMoves.Order(new TopicPartition("topic", 0), to.toString())), codes -> {});
        broker.runKeeper();
        return to;
    }
}
