package io.ottla.compat.scripts;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs Confluent's clients against Ottla's schema registry. Kafka has none.
 *
 * <p>A script gets the broker's address, its own name, and the registry's URL. Its cases leave one order in the topic
 * {@code NAME-FORMAT}, and, if the client knows GUIDs, one in {@code NAME-FORMAT-header}. With the names of other
 * clients as further arguments, it only reads their orders.
 */
@Tag("long")
@Timeout(400)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchemaClientsTest {
    private static final Path FOLDER = Installation.root().resolve("compat-tests/clients/schemas");

    private static Target broker;
    private static String url;

    enum Client {
        PYTHON("confluent-kafka"),
        NODE("@confluentinc/schemaregistry"),
        JAVA("kafka-schema-registry-client");

        private final String title;

        Client(String title) {
            this.title = title;
        }

        List<String> script() {
            return switch (this) {
                case PYTHON -> List.of(path("target/python/bin/python"), path("../python/confluent_schemas.py"));
                case NODE -> List.of("node", path("confluent.mjs"));
                case JAVA ->
                    List.of(
                            Installation.java().toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-Dsamples=" + path("samples"),
                            "-cp",
                            path("target/java") + "/*:" + Installation.referenceClassPath(),
                            path("Confluent.java"));
            };
        }

        private static String path(String relative) {
            return FOLDER.resolve(relative).normalize().toString();
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        String address = "localhost:" + FreePorts.pick(1).getFirst();
        url = "http://" + address;
        broker = TargetKind.OTTLA.create(TargetSettings.in(folder).with("ottla.schemas.listener", address));
        broker.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource
    void aClientRegistersEvolvesWritesAndReads(Client client) {
        run(client, Stream.empty());
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void aClientReadsTheRecordsOfTheOthers(Client client) {
        run(client, Stream.of(Client.values()).filter(other -> other != client));
    }

    private static void run(Client client, Stream<Client> writers) {
        ScriptCells cells = new ScriptCells("schemas", client.title, TargetKind.OTTLA);
        cells.assumeInstalled(Files.exists(FOLDER.resolve("target/installed")));
        List<String> command = new ArrayList<>(client.script());
        command.addAll(List.of(broker.bootstrap(), client.name(), url));
        writers.map(Client::name).forEach(command::add);
        cells.run(command);
    }
}
