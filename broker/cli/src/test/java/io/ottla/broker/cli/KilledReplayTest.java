package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills the process of a replay, each time while it has written records that are not yet committed. */
@Tag("long")
@Timeout(600)
class KilledReplayTest {
    private static final int LETTERS = 100_000;

    @Test
    void eachLetterArrivesOnceWithItsKeyAndHeaders() throws Exception {
        try (LetterSite site = new LetterSite()) {
            site.create(2, "orders");
            site.create(3, "orders-dlq");
            site.send(
                    LETTERS,
                    number ->
                            LetterSite.letter("orders-dlq", "orders", number, number % 3 == 0 ? "Timeout" : "Invalid"));

            killInTransaction(site, start(site, "--error=Invalid", "--rate=20000"), 5_000);
            killInTransaction(site, start(site, "--rate=20000"), 20_000);
            assertThat(start(site).waitFor()).isZero();

            assertThat(site.lines("orders").stream().sorted().toList())
                    .isEqualTo(IntStream.range(0, LETTERS)
                            .mapToObj(LetterSite::lineOf)
                            .sorted()
                            .toList());
            assertThat(site.read("orders", "read_uncommitted").size()).isBetween(LETTERS + 1, LETTERS + 2_000);
        }
    }

    /** The heap is smaller than the letters. */
    private static Process start(LetterSite site, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx24m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Commands.class.getName(),
                "dead-letters",
                "replay",
                "orders-dlq"));
        command.addAll(site.user.connection());
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Freezes the process again and again, until it stands inside a transaction. */
    private static void killInTransaction(LetterSite site, Process replay, long endOffsetMin) throws Exception {
        try {
            while (true) {
                assertThat(replay.isAlive()).as("the replay runs").isTrue();
                if (endOffset(site) >= endOffsetMin) {
                    signal(replay, "STOP");
                    if (isInTransaction(site)) {
                        return;
                    }
                    signal(replay, "CONT");
                }
                Thread.sleep(5);
            }
        } finally {
            replay.destroyForcibly().waitFor();
        }
    }

    /** The progress is written last. Without it, no commit can be under way. */
    private static boolean isInTransaction(LetterSite site) throws Exception {
        String id = "ottla-replay.orders-dlq";
        var transaction =
                site.admin.describeTransactions(List.of(id)).description(id).get();
        return transaction.state() == TransactionState.ONGOING
                && transaction
                        .topicPartitions()
                        .equals(Set.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1)));
    }

    private static long endOffset(LetterSite site) throws Exception {
        var partition = new TopicPartition("orders", 0);
        return site.admin
                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void signal(Process process, String name) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }
}
