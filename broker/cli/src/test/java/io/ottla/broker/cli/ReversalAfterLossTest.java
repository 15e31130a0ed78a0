package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reversal brings back the records that a power failure took from the old site's only replica. */
@Tag("long")
class ReversalAfterLossTest {
    private static final String TOPIC = "orders";

    @TempDir
    private Path data;

    /** Each of the four records has its own segment. The lost segments keep their names, and are empty. */
    @ParameterizedTest
    @CsvSource({"delete,1,1", "compact,1,1", "delete,2,3", "compact,2,3", "delete,0,3"})
    @Timeout(120)
    void theOldSiteHasAllRecordsAgain(String policy, int firstLost, int lastLost) throws Exception {
        try (var sites = new MirrorSites(Map.of("log.dir", data.toString()), Map.of(), Map.of())) {
            sites.source.create(
                    TOPIC,
                    Map.of(
                            "cleanup.policy",
                            policy,
                            "internal.segment.bytes",
                            "100",
                            "min.compaction.lag.ms",
                            "3600000"));
            sites.source.send(TOPIC, "a", "b", "c", "d");
            sites.succeed("start", "old", "--topics", TOPIC);
            sites.awaitCopy(TOPIC);
            sites.succeed("promote", "old", "--now");
            sites.source.close();
            loseUnflushed(firstLost, lastLost);
            sites.mirror.send(TOPIC, "x");

            var old = new MirrorSites.Site(
                    Map.of(
                            "log.dir",
                            data.toString(),
                            "ottla.mirror.new.bootstrap.servers",
                            sites.mirror.broker.bootstrapServers()),
                    Map.of());
            try {
                succeedAt(old, "reverse", "new", "--topics", TOPIC);
                succeedAt(old, "promote", "new", "--quiet-seconds", "0");

                assertThat(old.read(TOPIC, "fresh")).containsExactly("0=a", "1=b", "2=c", "3=d", "4=x");
            } finally {
                old.close();
            }
        }
    }

    private void loseUnflushed(int firstOffset, int lastOffset) throws Exception {
        Files.delete(data.resolve(".kafka_cleanshutdown"));
        Files.writeString(data.resolve("recovery-point-offset-checkpoint"), "0\n0\n");
        for (int offset = firstOffset; offset <= lastOffset; offset++) {
            Path segment = data.resolve(TOPIC + "-0").resolve("%020d.log".formatted(offset));
            assertThat(segment).isNotEmptyFile();
            Files.write(segment, new byte[0]);
        }
    }

    private static void succeedAt(MirrorSites.Site site, String... words) {
        CommandRun run = MirrorSites.runAt(site, words);
        assertThat(run.exitCode()).as(run.toString()).isZero();
    }
}
