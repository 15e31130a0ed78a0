package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands for schemas with the distribution's own jars. The module of the tools tests their rules. */
class DecodeTest {
    private static final Duration AT_MOST = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private ToolResult ottla(String line, Path input) {
        List<String> command = new ArrayList<>(
                List.of("env", "OTTLA_JAVA_HOME=" + System.getProperty("java.home"), "XDG_CONFIG_HOME=" + folder));
        command.addAll(
                List.of("sh", Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(line.split(" ", -1)));
        return ToolProcess.run(command, input, AT_MOST);
    }

    private static void register(String url, String body) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                    .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("\"id\"");
        }
    }

    @Test
    void theHelpHasTheAddedOptions() {
        assertThat(ottla("consume --help", null).errors()).contains("--schema-registry URL", "--from-beginning");
    }

    @Test
    void aRegistryIsRefusedWithoutDecoding() {
        ToolResult result = ottla("consume --topic --decode --schema-registry=r --bootstrap-server no-port", null);

        assertThat(result.errors()).isEqualTo("ottla: --schema-registry goes only with --decode\n");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void aProfileLeadsToTheRegistryAndRecordsBecomeJson() throws IOException, InterruptedException {
        String registry = "localhost:" + FreePorts.pick();
        try (Target broker =
                TargetKind.OTTLA.create(TargetSettings.in(folder).with("ottla.schemas.listener", registry))) {
            broker.start();
            register("http://" + registry + "/subjects/weights-value/versions", "{'schema':'\\'int\\''}");
            Path profiles = Files.createDirectory(folder.resolve("ottla"));
            Files.writeString(profiles.resolve("own.properties"), "schema.registry.url=http://" + registry);
            Files.write(
                    profiles.resolve("profiles"),
                    List.of("[own]", "bootstrap-server = " + broker.bootstrap(), "command-config = own.properties"));
            Path records = Files.writeString(folder.resolve("records"), "\0\0\0\0\1*\n\0\0\0\0\2*\n");
            assertThat(ottla("produce --profile own --topic weights", records).exitCode())
                    .isZero();

            ToolResult result = ottla(
                    "consume --profile own --decode --topic weights --partition 0 --offset 0 --max-messages 2"
                            + " --property print.key=true",
                    null);

            assertThat(result.exitCode()).as(result.errors()).isZero();
            assertThat(result.lines())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("\"value\":21,\"valueSchemaId\":1,"),
                            second -> assertThat(second).contains("\"valueBase64\":\"AAAAAAIq\""));
            assertThat(result.errors()).contains("the value at offset 1 of weights-0 is not decoded");
        }
    }

    @Test
    @Tag("long")
    void aRegisteredFileEncodesValuesUpToTheFirstMisfit() throws IOException {
        String registry = "localhost:" + FreePorts.pick();
        try (Target broker =
                TargetKind.OTTLA.create(TargetSettings.in(folder).with("ottla.schemas.listener", registry))) {
            broker.start();
            String cluster = " --bootstrap-server " + broker.bootstrap() + " --schema-registry " + registry;
            Files.writeString(folder.resolve("money.proto"), "syntax = 'proto3'; message Money { int32 cents = 1; }");
            Path file = Files.writeString(
                    folder.resolve("order.proto"),
                    "syntax = 'proto3'; import 'money.proto'; message Order {} message Refund { Money sum = 1; }");
            Path values =
                    Files.writeString(folder.resolve("values"), "{\"sum\":{\"cents\":5}}\n{\"sum\":{\"cents\":0.5}}\n");

            ToolResult registered = ottla("schemas register orders-value " + file + cluster, null);
            ToolResult produced = ottla("produce --encode --topic orders --value-message Refund" + cluster, values);

            assertThat(registered.exitCode()).as(registered.errors()).isZero();
            assertThat(produced.errors())
                    .contains("line 2: ", "'sum.cents' must be a whole number, but is 0.5 (records written: 1)");
            assertThat(produced.exitCode()).isOne();
            assertThat(ottla(
                                    "consume --decode --topic orders --partition 0 --offset 0 --max-messages 1"
                                            + cluster,
                                    null)
                            .lines()
                            .getFirst())
                    .contains("\"value\":{\"sum\":{\"cents\":5}},\"valueSchemaId\":2,\"valueTypes\":{\"\":\"Refund\"}");
            assertThat(ottla("__complete o schemas" + cluster + " show", null).lines())
                    .containsExactly("money.proto", "orders-value");
        }
    }
}
