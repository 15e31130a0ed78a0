package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A cluster in which {@code billing} has read one of two {@code orders}, and an empty one with the same id. */
abstract class TwoBackupSites {
    BackupSite old;
    BackupSite fresh;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>(Denials.SETTINGS);
        settings.put("auto.create.topics.enable", "false");
        settings.put(MirrorSites.Site.CLUSTER_ID, "bG9zdC1jbHVzdGVyLWlkLQ");
        old = new BackupSite(folder, settings);
        fresh = new BackupSite(folder, settings);
        old.site.create("orders", Map.of());
        old.site.send("orders", "read", "unread");
        old.site.commit("billing", "orders", new OffsetAndMetadata(1));
    }

    @AfterEach
    void stop() {
        old.close();
        fresh.close();
    }

    /** Returns all output of a restore that must change nothing, and that fails like its dry run. */
    String refusal(String... options) throws Exception {
        Set<String> before = fresh.site.admin.listTopics().names().get();
        List<String> words = new ArrayList<>(List.of("restore", "--dry-run"));
        words.addAll(List.of(options));
        String foreseen = fresh.fail(words.toArray(String[]::new));
        words.remove("--dry-run");
        CommandRun run = fresh.run(words.toArray(String[]::new));
        assertThat(run.err()).isEqualTo(foreseen);
        assertThat(fresh.site.admin.listTopics().names().get()).isEqualTo(before);
        return run.out() + run.err();
    }

    /** The value that the output advises for an option. */
    static String advised(String option, String output) {
        Matcher value = Pattern.compile(option + " '?([^'\\s]*[^'\\s.,])")
                .matcher(output.substring(output.lastIndexOf(option + " ")));
        assertThat(value.find()).as(output).isTrue();
        return value.group(1);
    }

    static String status(BackupSite backup) {
        return StatusRun.of(backup.site.broker.bootstrapServers()).output();
    }

    static void addSchemas(BackupSite backup, String schema) throws Exception {
        backup.site.create("_schemas", Map.of("cleanup.policy", "compact"));
        backup.site.send("_schemas", schema);
    }

    /** Adds a topic whose record begins with the id of a schema, as Confluent's serializers write it. */
    static void addTopicWithSchema(BackupSite backup, String topic) throws Exception {
        backup.site.create(topic, Map.of());
        backup.site.send(topic, "plain", "\0\0\0\0\7payload");
    }

    void assertBillingGoesOn() throws Exception {
        assertThat(fresh.site.read("orders", "billing")).containsExactly("1=unread");
    }
}
