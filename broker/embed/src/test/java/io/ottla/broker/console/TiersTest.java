package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console shows both tiers of a topic. */
@Timeout(120)
class TiersTest {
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
