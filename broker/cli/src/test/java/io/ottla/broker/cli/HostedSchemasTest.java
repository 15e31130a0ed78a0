package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which records a promotion samples to find the schemas of a hosted registry. */
@Tag("full")
@Timeout(120)
class HostedSchemasTest {
    private static final String FRAMED = "\0\0\0\0\7value";

    private final MirrorSites sites = new MirrorSites();

    @AfterEach
    void end() {
        sites.close();
    }

    @Test
    void schemasInOldRecordsAreFound() throws Exception {
        sites.source.create("in", Map.of());
        sites.source.send("in", FRAMED, "a", "b", "c", "d");
        startMirror();

        assertThat(sites.run("promote", "old", "--dry-run").err()).contains("--accept hidden-schemas");
    }

    @Test
    void schemasThatComeIntoUseLaterAreFound() throws Exception {
        sites.source.create("in", Map.of());
        sites.source.send("in", "a", "b");
        startMirror();
        sites.succeed("promote", "old", "--dry-run");

        sites.source.send("in", FRAMED);
        sites.awaitCopy("in");

        assertThat(sites.run("promote", "old", "--dry-run").err()).contains("--accept hidden-schemas");
    }

    @Test
    void schemasInATransactionOfAnotherPartitionAreFound() throws Exception {
        sites.source
                .admin
                .createTopics(List.of(new NewTopic("in", 3, (short) 1)))
                .all()
                .get();
        sites.source.send("in", "a");
        try (var producer = sites.source.producer(Map.of("transactional.id", "app"))) {
            producer.initTransactions();
            for (String value : List.of("b", FRAMED)) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>("in", 2, null, value));
                producer.commitTransaction();
            }
        }
        startMirror();

        Await.until(() -> sites.run("promote", "old", "--dry-run").err().contains("--accept hidden-schemas"));
    }

    @Test
    void numbersOfEightBytesAreNoSchemas() throws Exception {
        sites.source.create("in", Map.of());
        sites.source.send("in", "\0\0\1abcde", "\0\0\1abcdf");
        startMirror();

        sites.succeed("promote", "old", "--dry-run");
    }

    private void startMirror() {
        sites.succeed("start", "old", "--topics", "in");
        sites.awaitCopy("in");
    }
}
