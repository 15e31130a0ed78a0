package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.ottla.broker.node.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading a file like the {@code server.properties} that comes with Kafka. */
class KafkaFileTest {

    private static final String FILE = """
        # comments and blank lines as in any properties file

        process.roles=broker,controller
        node.id=7
        controller.quorum.voters=7@localhost:9093
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        inter.broker.listener.name=PLAINTEXT
        advertised.listeners=PLAINTEXT://broker.example:19092,CONTROLLER://localhost:9093
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
        num.network.threads=3
        num.io.threads=8
        socket.send.buffer.bytes=102400
        socket.request.max.bytes=104857600
        log.dirs=/var/lib/one, /var/lib/two
        num.partitions=1
        offsets.topic.replication.factor=1
        log.retention.hours=168
        log.segment.bytes=1073741824
        log.retention.check.interval.ms=300000
        """;

    @TempDir
    private Path folder;

    @Test
    void kafkasFileIsAcceptedUnchanged() throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), FILE);
        NodeConfig settings = NodeConfigs.builder(PropertiesFile.read(file)).build();

        assertThat(settings.warnings()).isEmpty();
        assertThat(settings.node().nodeId()).isEqualTo(7);
        assertThat(settings.network().listeners())
                .containsExactly(new Listener(
                        "PLAINTEXT", "", 9092, Security.PLAIN, Optional.of(new Endpoint("broker.example", 19092))));
        assertThat(settings.network().controllerListeners())
                .extracting(Listener::name, Listener::port)
                .containsExactly(Tuple.tuple("CONTROLLER", 9093));
        assertThat(settings.storage().logDirs()).isEqualTo(List.of(Path.of("/var/lib/one"), Path.of("/var/lib/two")));
        assertThat(settings.controller().quorum().voters())
                .containsExactly(new QuorumSettings.Voter(7, new Endpoint("localhost", 9093)));
        assertThat(settings.controller().quorum().hasOthers()).isFalse();
    }

    @Test
    void aMissingFileIsNamed() {
        Path file = folder.resolve("none.properties");
        assertThatThrownBy(() -> PropertiesFile.read(file))
                .hasMessage("there is no file " + file + "; check its name and folder");
    }

    @Test
    void aFolderInsteadOfAFileIsNamed() {
        assertThatThrownBy(() -> PropertiesFile.read(folder))
                .hasMessage(folder + " is a folder; name the file in it, as in " + folder.resolve("server.properties"));
    }

    @Test
    @Tag("full")
    void aFileWithoutReadPermissionIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("secret.properties"), "num.partitions=3");
        Files.setPosixFilePermissions(file, Set.of());
        assumeFalse(Files.isReadable(file), "root may read everything");

        assertThatThrownBy(() -> PropertiesFile.read(file)).hasMessageStartingWith("no permission to read " + file);
    }
}
