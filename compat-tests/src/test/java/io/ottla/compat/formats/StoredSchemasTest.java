package io.ottla.compat.formats;

import static io.ottla.compat.formats.SampleSchemas.CHECKED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node goes on with the registry and a validating topic of the release 1.0.0 (commit 5d544def7).
 * {@link #main} made {@code schemas-1.0.0.zip} with that release, and wrote its answers to {@code schemas-1.0.0.txt}.
 * Neither file is ever made anew.
 */
@Guarantee("stored-data")
class StoredSchemasTest {
    private static final String STORED = "/datafolder/schemas-1.0.0";

    /** The id 1, and the text "k" in Avro. */
    private static final String KEY = "\0\0\0\0\1\2k";

    /** The id 2, its first Protobuf message, and "v" in the first field. */
    private static final String VALUE = "\0\0\0\0\2\0\n\1v";

    private final String address = "127.0.0.1:" + FreePorts.pick();
    private final String url = "http://" + address;

    /**
     * Makes the sample of the installation that {@code -Dottla.home} names. The arguments are an empty folder, and the
     * path of the sample without {@code .zip} and {@code .txt}.
     */
    public static void main(String[] arguments) throws Exception {
        StoredSchemasTest sample = new StoredSchemasTest();
        TargetSettings settings = TargetSettings.in(Path.of(arguments[0]));
        try (Target node = sample.start(settings)) {
            Files.write(Path.of(arguments[1] + ".txt"), SampleSchemas.fill(sample.url));
            Clients.createTopic(
                    node,
                    CHECKED,
                    1,
                    Map.of("ottla.key.schema.validation", "id", "ottla.value.schema.validation", "full"));
            send(node, KEY, VALUE);
            node.stop();
        }
        StoredFolders.pack(settings.dataFolder(), Path.of(arguments[1] + ".zip"));
    }

    private Target start(TargetSettings settings) {
        Target node = TargetKind.OTTLA.create(settings.with("ottla.schemas.listener", address));
        node.start();
        return node;
    }

    @Test
    void eachSchemaKeepsItsIdAndGuidAndTheTopicValidates(@TempDir Path folder) throws Exception {
        TargetSettings settings = TargetSettings.in(folder);
        try (InputStream zip = getClass().getResourceAsStream(STORED + ".zip")) {
            StoredFolders.unpack(zip, settings.dataFolder());
        }
        try (Target node = start(settings)) {
            assertThat(send(node, KEY, VALUE)).isOne();
            assertThatThrownBy(() -> send(node, "no id", VALUE)).hasCauseInstanceOf(InvalidRecordException.class);
            assertThatThrownBy(() -> send(node, KEY, VALUE.replace("v", "")))
                    .hasCauseInstanceOf(InvalidRecordException.class);

            SoftAssertions answers = new SoftAssertions();
            for (String line : transcript()) {
                int answerAt = line.lastIndexOf(SampleSchemas.TAB) + 1;
                answers.assertThat(SampleSchemas.ask(url, line))
                        .as(line.substring(0, answerAt))
                        .isEqualTo(line.substring(answerAt));
            }
            answers.assertAll();

            String added = SampleSchemas.ask(url, "POST\t/subjects/new/versions\t{\"schema\":\"\\\"long\\\"\"}");
            assertThat(SampleSchemas.field("id", added)).asInt().isGreaterThan(SampleSchemas.LAST_ID);
        }
    }

    private List<String> transcript() throws IOException {
        try (InputStream text = getClass().getResourceAsStream(STORED + ".txt")) {
            return new String(text.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private static long send(Target node, String key, String value) throws Exception {
        try (var producer = Clients.producer(node, Map.of())) {
            return producer.send(new ProducerRecord<>(CHECKED, key, value))
                    .get()
                    .offset();
        }
    }
}
