package io.ottla.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.LeftOutMarkers;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a Kafka Streams application counts each word exactly once, although the application and the broker are
 * killed. The committed counts of each word are 1, 2, 3 and so on, without a gap or a duplicate.
 */
@Tag("long")
class WordCountTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void eachWordIsCountedOnce(TargetKind kind) throws Exception {
        run(kind, 2, 300);
    }

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void eachOfAHundredThousandWordsIsCountedOnce(TargetKind kind) throws Exception {
        run(kind, 20, 1_000);
    }

    private void run(TargetKind kind, int rounds, int linesARound) throws Exception {
        TargetSettings settings = TargetSettings.in(folder).withQuickGroups();
        try (Target target = kind.create(settings);
                WordCountApp app = new WordCountApp(target, folder)) {
            target.start();
            Clients.createTopic(target, "lines", CountedWords.PARTITIONS, Map.of());
            Clients.createTopic(target, "counts", CountedWords.PARTITIONS, Map.of());
            app.start();
            LeftOutMarkers.excuse(target, () -> countUnderKills(target, app, rounds, linesARound));
        }
    }

    /**
     * Sends lines in each round. As soon as some of their words are counted, kills the application in even rounds and
     * the broker in odd rounds.
     */
    private static void countUnderKills(Target target, WordCountApp app, int rounds, int linesARound) throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        CountedWords words = new CountedWords(target.bootstrap(), random);
        for (int round = 0; round < rounds; round++) {
            long before = CountedWords.total(words.sent());
            words.send(linesARound);
            long some = before + random.nextInt(linesARound * CountedWords.WORDS_A_LINE / 2) + 1;
            awaitCounted(words, app, some);
            if (round % 2 == 0) {
                app.kill();
                app.start();
            } else {
                target.kill();
                target.start();
            }
        }
        awaitCounted(words, app, CountedWords.total(words.sent()));
        assertThat(app.isRunning()).isTrue();
        assertThat(words.counts()).as("the counts of the run with seed " + seed).isEqualTo(words.sent());
    }

    private static void awaitCounted(CountedWords words, WordCountApp app, long atLeast) {
        long[] counted = new long[1];
        Await.until(
                Duration.ofMinutes(2),
                () -> atLeast + " words; " + counted[0] + " are counted, and the application wrote\n" + app.tail(),
                () -> {
                    counted[0] = CountedWords.total(words.counts());
                    return counted[0] >= atLeast;
                });
    }
}
