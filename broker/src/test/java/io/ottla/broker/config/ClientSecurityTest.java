package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.security.sasl.ClientLogin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the login that a command takes from its settings, and from the JVM's login file. */
@Isolated
class ClientSecurityTest {
    private static final String LOGIN_FILE = "java.security.auth.login.config";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required password=p ";
    private static final String OF_BROKER = "KafkaServer { " + PLAIN + "username=broker; };";

    @TempDir
    Path folder;

    @AfterEach
    void forgetLoginFile() {
        System.clearProperty(LOGIN_FILE);
    }

    @Test
    void theSectionForClientsPrevails() throws Exception {
        assertThat(firstMessage(OF_BROKER + "KafkaClient { " + PLAIN + "username=alice; };"))
                .contains("alice");
    }

    @Test
    void theLoginFileOfABrokerServesToo() throws Exception {
        assertThat(firstMessage(OF_BROKER)).contains("broker");
    }

    @Test
    void aMissingSectionIsNamed() {
        assertThatThrownBy(() -> firstMessage("Client { a.B required; };"))
                .hasMessageContaining("KafkaClient")
                .hasMessageNotContaining("this node");
    }

    @Test
    void aMissingMechanismIsNamed() {
        assertThatThrownBy(() -> login("sasl.mechanisms=PLAIN\nsasl.jaas.config=" + PLAIN + "username=alice;"))
                .hasMessageContaining("sasl.mechanism is not set");
    }

    private String firstMessage(String loginFile) throws Exception {
        System.setProperty(
                LOGIN_FILE,
                Files.writeString(folder.resolve("jaas.conf"), loginFile).toString());
        return new String(login("sasl.mechanism=PLAIN").client(new Random(1)).begin(), StandardCharsets.UTF_8);
    }

    private ClientLogin login(String lines) throws IOException {
        Path file =
                Files.writeString(folder.resolve("client.properties"), "security.protocol=SASL_PLAINTEXT\n" + lines);
        return ClientSecurity.read(file).login().orElseThrow();
    }
}
