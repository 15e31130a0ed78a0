package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.tier.TierSnapshot;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console shows both tiers of a topic, and the problems of tiered storage. */
@Timeout(120)
class TiersTest {
    @Test
    void aViewerLearnsOnlyOfPermittedProblems() {
        var name = new RemotePartition("t", Uuid.ZERO, 0);
        var led = new TierSnapshot.Led(
                name, 0, 9, 0, 0, 0, new TierSnapshot.Backlog(1, 1, 1_000_000), true, Optional.empty());
        Tiers tiers = new Tiers(
                () -> new TierSnapshot(Optional.of("no bucket logs"), 0, 0, 0, 0, List.of(led)), topic -> true);

        assertThat(tiers.conditions(Set.of("t"), true))
                .extracting(Condition::sentence)
                .containsExactly(
                        "Some records of t are in neither tier",
                        "no bucket logs",
                        "A segment of t has waited over 15 minutes for its upload");
        assertThat(tiers.conditions(Set.of(), false))
                .extracting(Condition::sentence)
                .containsExactly("Tiered storage cannot use its store");
    }

    @Test
    @Tag("full")
    void anUploadedSegmentIsShown(@TempDir Path store) throws Exception {
        Settings settings = Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0")
                .set("ottla.console.listener", "localhost:0")
                .set("ottla.console.writes", "all")
                .set("rsm.config.storage.root", store.toString())
                .set("remote.log.manager.task.interval.ms", "100")
                .set("log.retention.check.interval.ms", "100")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            ConsoleUser user = ConsoleUser.of(broker);
            String wish =
                    "{'name':'t','partitions':1,'settings':{'remote.storage.enable':'true','local.retention.ms':'1'}}";
            assertThat(user.apply("topics", user.preview("topics", wish).body()).statusCode())
                    .isEqualTo(200);
            user.await("/api/topics/t", "'localStartOffset':0,'lastRemoteOffset':null");

            assertThat(user.post("/api/topics/t/messages", "old").statusCode()).isEqualTo(200);

            user.await(
                    "/api/topics/t",
                    "'startOffset':0,'localStartOffset':1,'lastRemoteOffset':0,'remote':{'sizeBytes':71,");
            user.await("/api/topics", "'tiered':true");
        }
    }
}
