package io.ottla.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.FreePorts;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * Starts the image as the Kafka modules of Testcontainers for Go, Python and .NET do. The modules themselves do not
 * run: {@code modules/start.sh} has their steps, and the table has their script's path, their port and the line that they wait for.
 */
@Cell(client = "Steps of other Testcontainers modules", target = TargetKind.OTTLA, isLong = true)
class ModuleStepsTest {
    static List<Arguments> modules() {
        return List.of(
                Arguments.of("go", "/usr/sbin/testcontainers_start.sh", 9093, "Transitioning from RECOVERY to RUNNING"),
                Arguments.of("python-zookeeper", "/tc-start.sh", 9093, "[KafkaServer id=1] started"),
                Arguments.of("python-kraft", "/tc-start.sh", 9093, "Kafka Server started"),
                Arguments.of("dotnet-apache", "/testcontainers.sh", 9092, "Transitioning from RECOVERY to RUNNING"),
                Arguments.of("dotnet-confluent", "/testcontainers.sh", 9092, "[KafkaServer id=1] started"));
    }

    @ParameterizedTest(name = "{0}", quoteTextArguments = false)
    @MethodSource("modules")
    void theBrokerServesAfterTheAwaitedLine(String module, String script, int port, String line) {
        int published = FreePorts.pick();
        String address = "127.0.0.1:" + published;
        try (GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(Engine.IMAGE))) {
            container
                    .withCopyFileToContainer(MountableFile.forClasspathResource("modules/start.sh"), script)
                    .withCommand("sh", script, module, address)
                    .waitingFor(Wait.forLogMessage(".*" + Pattern.quote(line) + ".*", 1))
                    .withExposedPorts(port)
                    .setPortBindings(List.of(published + ":" + port));
            container.start();

            Clients.assertServes(address);
            assertThat(container.getLogs()).doesNotContain("command not found", "Exception");
        }
    }
}
