package io.ottla.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.security.kerberos.TestKerberos;
import io.ottla.broker.security.sasl.ClientLogin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests the login that a command takes from its settings, and from the JVM's login file. Some of these logins need the
 * plug-ins, so the test lies above all features.
 */
@Isolated
class ClientSecurityTest {
    private static final String LOGIN_FILE = "java.security.auth.login.config";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required password=p ";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String ALLOWED_FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";
    private static final String OAUTH =
            "sasl.mechanism=OAUTHBEARER\nsasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
    private static final String OF_BROKER = "KafkaServer { " + PLAIN + "username=broker; };";

    @TempDir
    Path folder;

    @AfterEach
    void forgetLoginFile() {
        System.clearProperty(LOGIN_FILE);
        System.clearProperty(ALLOWED_URLS);
        System.clearProperty(ALLOWED_FILES);
    }

    @Test
    void theSectionForClientsPrevails() throws Exception {
        assertThat(firstMessage(OF_BROKER + "KafkaClient { " + PLAIN + "username=alice; };"))
                .contains("alice");
    }

    @Test
    void aFileForKcatIsToldWhichKeysToSet() {
        assertThatThrownBy(() -> login("sasl.mechanisms=PLAIN\nsasl.username=alice\nsasl.password=x7Kq"))
                .hasMessageContainingAll("line 3", "librdkafka", "sasl.mechanism and sasl.jaas.config")
                .hasMessageNotContainingAny("Kerberos", "x7Kq");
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

    @Test
    void plainTakesItsPasswordFromTheModuleOfScram() throws Exception {
        ClientLogin login = login("sasl.mechanism=PLAIN\nsasl.jaas.config="
                + "org.apache.kafka.common.security.scram.ScramLoginModule required username=alice password=p;");

        assertThat(firstMessage(login)).endsWith("\0alice\0p");
    }

    @Test
    void aDelegationTokenIsNamedAsOne() throws Exception {
        ClientLogin login = login(
                "sasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config="
                        + "org.apache.kafka.common.security.scram.ScramLoginModule required username=id password=p tokenauth=true;");

        assertThat(firstMessage(login)).matches("n,,n=id,r=\\w+,tokenauth=true");
    }

    @Test
    void kerberosTakesTheTicketOfKinit() throws Exception {
        try (TestKerberos kerberos = new TestKerberos(folder)) {
            kerberos.keyTab("kafka/localhost");
            ClientLogin login = login("sasl.kerberos.service.name=kafka\nsasl.jaas.config="
                            + "com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true ticketCache=\""
                            + kerberos.ticketCache("alice") + "\";")
                    .at("localhost");

            assertThat(firstMessage(login)).contains("EXAMPLE.COM", "kafka", "localhost");
        }
    }

    @Test
    void aTokenWithoutAnIssuerIsMadeByKafkasClasses() throws Exception {
        ClientLogin login = login(OAUTH + "unsecuredLoginStringClaim_sub=alice;");

        assertThat(firstMessage(login)).contains("auth=Bearer ");
        login.stop();
    }

    @Test
    void extensionsAreSentWithTheToken() throws Exception {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String token = Stream.of("{\"alg\":\"RS256\"}", "{\"sub\":\"a\",\"iat\":1,\"exp\":99999999999}", "signature")
                .map(part -> base64.encodeToString(part.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        String address = "file:" + Files.writeString(folder.resolve("token"), token);
        System.setProperty(ALLOWED_URLS, address);
        ClientLogin login = login(OAUTH + "extension_cluster=one;\nsasl.oauthbearer.token.endpoint.url=" + address
                + "\nsasl.login.callback.handler.class=" + OAuthBearerLoginCallbackHandler.class.getName());

        assertThat(firstMessage(login)).contains("auth=Bearer " + token, "cluster=one");
        login.stop();
    }

    @Test
    void theFileOfAnAssertionMustBeAllowed() throws Exception {
        String address = "file:" + Files.createFile(folder.resolve("token"));
        Path assertion = Files.writeString(folder.resolve("assertion"), "no token");
        String settings = OAUTH + ";\nsasl.oauthbearer.token.endpoint.url=" + address
                + "\nsasl.oauthbearer.assertion.file=" + assertion
                + "\nsasl.oauthbearer.jwt.retriever.class=" + JwtBearerJwtRetriever.class.getName()
                + "\nsasl.login.callback.handler.class=" + OAuthBearerLoginCallbackHandler.class.getName();
        System.setProperty(ALLOWED_URLS, address);

        assertThatThrownBy(() -> firstMessage(login(settings))).hasStackTraceContaining(ALLOWED_FILES);

        // Now the file is read, and its content is refused.
        System.setProperty(ALLOWED_FILES, assertion.toString());
        assertThatThrownBy(() -> firstMessage(login(settings))).hasStackTraceContaining("Malformed JWT");
    }

    private static String firstMessage(ClientLogin login) throws Exception {
        login.prepare();
        return new String(login.client(new Random(1)).begin(), StandardCharsets.UTF_8);
    }

    private String firstMessage(String loginFile) throws Exception {
        System.setProperty(
                LOGIN_FILE,
                Files.writeString(folder.resolve("jaas.conf"), loginFile).toString());
        return firstMessage(login("sasl.mechanism=PLAIN"));
    }

    private ClientLogin login(String lines) throws IOException {
        Path file =
                Files.writeString(folder.resolve("client.properties"), "security.protocol=SASL_PLAINTEXT\n" + lines);
        return ClientSecurity.read(file).login().orElseThrow();
    }
}
