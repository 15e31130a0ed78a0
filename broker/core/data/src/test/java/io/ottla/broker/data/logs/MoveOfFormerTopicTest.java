package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A topic is deleted while its log moves to another data folder, and a new topic takes its name. */
class MoveOfFormerTopicTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final Path A = Path.of("/data/a").toAbsolutePath();
    private static final Path B = Path.of("/data/b").toAbsolutePath();

    private SimulatedBroker broker = SimulatedBroker.start(1);
    private Uuid former;

    @Test
    void anOrderForTheNewTopicIsCarriedOut() {
        deleteDuringMove();
        broker.createTopic("topic", 1);
        assertThat(folder()).isEqualTo(A);

        assertThat(orderTo(B)).isEqualTo(ErrorCode.NONE);
        broker.holdCopies(false);
        broker.advance(1_000);

        assertThat(folder()).isEqualTo(B);
    }

    @Test
    void aRestartDoesNotMoveTheNewTopic() {
        deleteDuringMove();
        broker.createTopic("topic", 1);

        broker = broker.startAgain(broker.disk.afterKill());
        broker.advance(1_000);

        assertThat(folder()).isEqualTo(A);
    }

    @Test
    void aRestartAfterTheDeletionRemembersNoFolder() {
        beginMove();
        broker.apply(new RemoveTopicRecord().topicId(former));

        broker = broker.startAgain(broker.disk.afterKill(), Set.of(former));
        broker.advance(200_000);
        broker.createTopic("topic", 1);

        assertThat(folder()).isEqualTo(A);
    }

    @Test
    void theDeletionIsNoErrorOfTheMove() {
        deleteDuringMove();
        try (LogLines log = new LogLines(ReplicaMove.class.getName())) {
            broker.holdCopies(false);
            broker.advance(1_000);
            assertThat(log.warnings()).isEmpty();
        }
    }

    private void deleteDuringMove() {
        beginMove();
        broker.deleteTopic(former);
    }

    private void beginMove() {
        former = broker.createTopic("topic", 1);
        assertThat(folder()).isEqualTo(A);
        broker.holdCopies(true);
        assertThat(orderTo(B)).isEqualTo(ErrorCode.NONE);
    }

    private Path folder() {
        return broker.partition("topic", 0).log().folder().getParent();
    }

    private ErrorCode orderTo(Path dir) {
        List<ErrorCode> codes = new ArrayList<>();
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, dir.toString())), codes::addAll);
        broker.settle();
        return codes.getFirst();
    }
}
