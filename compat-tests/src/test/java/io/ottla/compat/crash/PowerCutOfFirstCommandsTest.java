package io.ottla.compat.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.Installation;
import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the power under {@code ottla start} and {@code ottla cluster}, as in {@link PowerCutTest}. The commands get no
 * option but their port, and the clients have their own defaults.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Guarantee("durability")
class PowerCutOfFirstCommandsTest {
    private static final int CUTS = Integer.getInteger("power.cuts", 2);
    private static final int WRITES = 50;

    /** The nodes of a cluster and their controllers take ports that follow each other. */
    private static final int PORTS = 6;

    private final ConfirmedLoad load = new ConfirmedLoad();
    private final int port = firstOfFreePorts();
    private final String bootstrap = "localhost:" + port;

    @TempDir
    private Path folder;

    private SmallDisk disk;
    private Process command;

    private static int firstOfFreePorts() {
        return Stream.generate(() -> FreePorts.pick(PORTS))
                .filter(ports -> ports.getLast() - ports.getFirst() == PORTS - 1)
                .findFirst()
                .orElseThrow()
                .getFirst();
    }

    @BeforeEach
    void mount() throws IOException {
        Optional<SmallDisk> mounted = SmallDisk.mount(folder, 512 << 20);
        assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
        disk = mounted.get();
    }

    @AfterEach
    void removeAll() {
        load.stop();
        if (command != null) {
            kill();
        }
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void aSingleNodeLosesNothing(TestReporter reporter) throws Exception {
        cutRepeatedly(reporter, "start", "--listen", bootstrap);
    }

    @Test
    void aClusterOfThreeLosesNothing(TestReporter reporter) throws Exception {
        cutRepeatedly(reporter, "cluster", "--port", Integer.toString(port));
    }

    private void cutRepeatedly(TestReporter reporter, String... arguments) throws Exception {
        launch(arguments);
        try (Admin admin = Clients.admin(bootstrap)) {
            List<NewTopic> topics = Stream.of(ConfirmedLoad.RECORDS, ConfirmedLoad.PAIR)
                    .map(topic -> new NewTopic(topic.getFirst().topic(), Optional.of(topic.size()), Optional.empty()))
                    .toList();
            Clients.get(admin.createTopics(topics).all());
        }
        for (int cut = 1; cut <= CUTS; cut++) {
            load.start(bootstrap, WRITES);
            cutPower();
            launch(arguments);

            load.confirmed().assertAllAreKept(bootstrap);
            reporter.publishEntry("kept after cut " + cut, load.confirmed().toString());
        }
    }

    /** With {@code --json}, the first line of output tells that the command serves. */
    private void launch(String... arguments) throws IOException {
        List<String> line = new ArrayList<>(
                List.of("sh", Installation.ottlaHome().resolve("bin/ottla").toString()));
        line.addAll(List.of(arguments));
        line.add("--json");
        Path output = folder.resolve("ready.json");
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(disk.folder().toFile())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("broker.log").toFile()));
        builder.environment().put("OTTLA_JAVA_HOME", System.getProperty("java.home"));
        command = builder.start();
        Await.until(
                ConfirmedLoad.PATIENCE,
                () -> "the command to serve",
                () -> output.toFile().length() > 0 || !command.isAlive());
        assertThat(command.isAlive())
                .as(Files.readString(folder.resolve("broker.log")))
                .isTrue();
    }

    private void cutPower() throws IOException, InterruptedException {
        List<String> freeze = new ArrayList<>(List.of("kill", "-STOP"));
        processes().forEach(process -> freeze.add(Long.toString(process.pid())));
        assertThat(new ProcessBuilder(freeze).start().waitFor()).isZero();
        load.stop();
        disk.copyDevice();
        kill();
        disk.mountCopy();
    }

    private List<ProcessHandle> processes() {
        return Stream.concat(command.descendants(), Stream.of(command.toHandle()))
                .toList();
    }

    private void kill() {
        List<ProcessHandle> all = processes();
        all.forEach(ProcessHandle::destroyForcibly);
        Await.until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    }
}
