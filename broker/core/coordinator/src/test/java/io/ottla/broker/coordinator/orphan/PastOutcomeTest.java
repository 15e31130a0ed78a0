package io.ottla.broker.coordinator.orphan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An orphan of epoch 3, whose last batch has the timestamp 1000, commits only if its own transaction has. */
class PastOutcomeTest {

    @ParameterizedTest
    @CsvSource({
        "2, 3, 2000, own,   true,  COMMIT",
        "2, 3,  900, other, true,  COMMIT",
        "2, 3, 2000, other, true,  ABORT",
        "2, 3,  900, own,   false, ABORT",
        "2, 2,  900, own,   true,  ABORT",
        "2, 4,  900, own,   true,  ABORT",
        "1, 3,  900, own,   true,  ABORT",
        "1, 4,  900, own,   true,  ABORT"
    })
    void theLogDecides(short version, short epoch, long sinceMs, String topic, boolean commits, Verdict expected) {
        PastOutcome outcome = new PastOutcome(
                new Question(new TopicPartition("own", 0), 0, new ProducerIdAndEpoch(7, (short) 3), 1000, true));
        Transaction ready = Transaction.unused("id", 7, 60_000, 0)
                .initialised(new ProducerIdAndEpoch(7, epoch), ProducerIdAndEpoch.NO_EPOCH, 60_000, sinceMs);
        Transaction ongoing = ready.joinedBy(List.of(new TopicPartition(topic, 0)), version, 3000);
        Transaction decided = version == 2
                ? ongoing.preparedWithEpoch(commits, OptionalLong.empty(), version, 3000)
                : ongoing.prepared(commits, 3000);

        List.of(ready, ongoing, decided, decided.completed(3000)).forEach(outcome::see);

        assertThat(outcome.verdict()).isEqualTo(expected);
    }
}
