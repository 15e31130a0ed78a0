package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.JavaProgram;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.streams.CountedWords;
import io.ottla.compat.streams.WordCountMain;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two instances of a Kafka Streams application count words with {@code exactly_once_v2}, while brokers, coordinators
 * and the active controller are killed or stopped. The committed counts of each word are 1, 2, 3 and so on, without a
 * gap or a duplicate.
 */
@Tag("long")
class CountedOnceTest {
    private static final int LINES_AN_OUTAGE = 100;
    private static final Duration COUNTED_WITHIN = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void eachWordIsCountedOnce(TestReporter reporter) throws Exception {
        try (ProcessCluster cluster = Clusters.startReplicated(folder);
                JavaProgram first = instance(cluster, 1);
                JavaProgram second = instance(cluster, 2)) {
            for (String topic : List.of("lines", "counts")) {
                Clients.createTopic(cluster.node(1), topic, CountedWords.PARTITIONS, Map.of());
            }
            first.start();
            second.start();
            Outages outages = new Outages(cluster, reporter);
            CountedWords words = new CountedWords(cluster.bootstrap(), outages.random());
            List<JavaProgram> instances = List.of(first, second);
            for (int outage = 0; outage < Outages.COUNT; outage++) {
                long before = CountedWords.total(words.sent());
                words.send(LINES_AN_OUTAGE);
                awaitCounted(words, before + outages.random().nextInt(LINES_AN_OUTAGE) + 1, instances);
                Runnable end = outages.begin();
                words.send(LINES_AN_OUTAGE);
                awaitCounted(words, before + (long) LINES_AN_OUTAGE * CountedWords.WORDS_A_LINE + 1, instances);
                end.run();
            }
            awaitCounted(words, CountedWords.total(words.sent()), instances);
            assertThat(words.counts()).isEqualTo(words.sent());
            assertThat(instances).allMatch(JavaProgram::isRunning);
        }
    }

    private JavaProgram instance(ProcessCluster cluster, int number) throws IOException {
        return new JavaProgram(
                WordCountMain.class.getName(),
                List.of(
                        "application.id=word-count",
                        "bootstrap.servers=" + cluster.bootstrap(),
                        "state.dir=" + folder.resolve("state-" + number),
                        "processing.guarantee=exactly_once_v2",
                        "statestore.cache.max.bytes=0",
                        "commit.interval.ms=100",
                        "replication.factor=3",
                        "auto.offset.reset=earliest",
                        "reconnect.backoff.max.ms=200"),
                folder.resolve("instance-" + number + ".log"));
    }

    private static void awaitCounted(CountedWords words, long atLeast, List<JavaProgram> instances) {
        long[] counted = new long[1];
        Await.until(
                COUNTED_WITHIN,
                () -> atLeast + " words; " + counted[0] + " are counted, and the instances wrote\n"
                        + instances.stream().map(JavaProgram::tail).toList(),
                () -> {
                    counted[0] = CountedWords.total(words.counts());
                    return counted[0] >= atLeast;
                });
    }
}
