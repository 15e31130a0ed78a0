package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Diary.Command;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.batch.Compression;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a coordinator packs its records into batches. The decision on a command is a list of records. Commands that
 * arrive together are a burst. The coordinator is a {@link Diary}, which stores a word under each name.
 */
class BatchingTest {

    @Test
    void theDecisionsOfABurstShareOneBatch() {
        DiaryBroker diaries = DiaryBroker.start();
        List<DiaryBroker.Answer> answers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            answers.add(diaries.send(new Command.Write("day " + i, "word " + i)));
        }
        diaries.broker.settle();

        assertThat(diaries.batches()).containsExactly(100);
        assertThat(answers).extracting(Object::toString).startsWith("word 0").endsWith("word 99");
    }

    @Test
    void aBurstTooLargeForOneBatchIsWrittenInSeveral() {
        DiaryBroker diaries = DiaryBroker.start("max.message.bytes", "1000");
        for (int i = 0; i < 10; i++) {
            diaries.send(new Command.Write("day " + i, "w".repeat(400)));
        }
        diaries.broker.settle();

        assertThat(diaries.batches()).containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
        assertThat(diaries.diary().words).hasSize(10);
    }

    @Test
    void aDecisionTooLargeForOneBatchIsRefused() {
        DiaryBroker diaries = DiaryBroker.start("max.message.bytes", "1000");
        diaries.ask(new Command.Write("monday", "rain"));

        assertThat(diaries.ask(new Command.Write("monday", "w".repeat(2_000)))).isEqualTo("MESSAGE_TOO_LARGE");
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
        assertThat(diaries.batches()).containsExactly(1);
    }

    /**
     * A decision of 20 KB is accepted, since it takes less than 1000 bytes when compressed. Large consumer groups need
     * this: the records for a thousand members take 20 KB.
     */
    @Test
    void theLimitHoldsForTheCompressedBatch() {
        DiaryBroker diaries = DiaryBroker.on(SimulatedBroker.start(2), Compression.GZIP);
        diaries.broker.createTopic(Diary.Kind.TOPIC, 1, "max.message.bytes", "1000");

        assertThat(diaries.ask(new Command.Write("monday", "w".repeat(20_000)))).hasSize(20_000);
        assertThat(diaries.ask(new Command.Write("monday", "rain"))).isEqualTo("rain");
        assertThat(diaries.restart().ask(new Command.Read("monday"))).isEqualTo("rain");
    }

    @Test
    void aDecisionMayFillABatchCompletely() {
        DiaryBroker diaries = DiaryBroker.start("max.message.bytes", "1000");
        int most = 700;
        while (!diaries.ask(new Command.Write("monday", "w".repeat(most + 1))).equals("MESSAGE_TOO_LARGE")) {
            most++;
        }

        assertThat(diaries.largestBatchBytes()).isEqualTo(1_000);
    }

    /** {@code EraseAll} writes one record for each word. These records need not be in the same batch. */
    @Test
    void aDivisibleDecisionIsSpreadOverSmallBatches() {
        DiaryBroker diaries = DiaryBroker.start("max.message.bytes", "500");
        for (int i = 0; i < 100; i++) {
            diaries.send(new Command.Write("day " + i, "word"));
        }
        diaries.broker.settle();

        assertThat(diaries.ask(new Command.EraseAll())).isEqualTo("erased");

        assertThat(diaries.largestBatchBytes()).isLessThanOrEqualTo(500);
        assertThat(diaries.restart().diary().words).isEmpty();
    }
}
