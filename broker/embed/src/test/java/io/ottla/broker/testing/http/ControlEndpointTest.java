package io.ottla.broker.testing.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The control over HTTP: its calls, its errors, and its guard against web pages. */
@Tag("full")
@Timeout(120)
class ControlEndpointTest {
    private static final String JSON = "Host: localhost\r\nContent-Type: application/json";

    private static OttlaCluster cluster;
    private static Endpoint control;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.start(List.of(0), (id, settings) -> settings.set("ottla.test.listener", ":0"));
        control = cluster.broker(1).testEndpoint().orElseThrow();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String call(String request, String body) throws IOException {
        return call(control, request, JSON, body);
    }

    /** Returns the status and the body. Single quotes stand for double ones, in both directions. */
    private static String call(Endpoint to, String request, String headers, String body) throws IOException {
        try (Socket socket = new Socket(to.host(), to.port())) {
            String sent = request + " HTTP/1.1\r\n" + headers + "\r\nContent-Length: " + body.length() + "\r\n\r\n"
                    + body.replace('\'', '"');
            socket.getOutputStream().write(sent.getBytes(StandardCharsets.UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.replaceFirst("(?s)HTTP/1.1 (\\d+).*?\r\n\r\n", "$1 ").replace('"', '\'');
        }
    }

    @Test
    void aTakenPortLeavesNoFolder() {
        Settings second = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.test.listener", control.toString())
                .build();

        assertThatThrownBy(() -> Ottla.start(second)).hasMessageContaining("ottla.test.listener cannot be opened");
        assertThat(SettingsBridge.unwrap(second).storage().logDirs().getFirst()).doesNotExist();
    }

    @Test
    void aFaultKeepsNoLongName() throws IOException {
        assertThat(call("POST /faults", "{'api':'Produce','do':'loseAnswer','clientId':'" + "a".repeat(1_001) + "'}"))
                .startsWith("400 {'field':'clientId'")
                .contains("at most 1000 characters");
    }

    @Test
    void aResetNamesTheFaultsThatWereNeverHit() throws IOException {
        assertThat(call("POST /faults", "{'api':'Produce','topic':'t','times':1,'do':'loseAnswer'}"))
                .isEqualTo("200 {'brokers':[1],'id':1}");
        call("POST /faults", "{'api':'OffsetCommit','group':'g','do':'fail','error':'TOPIC_AUTHORIZATION_FAILED'}");
        call("POST /faults", "{'api':'Fetch','do':'delay','delayMs':5}");
        assertThat(call("POST /faults/1/awaitHit", "{'timeoutMs':0}")).startsWith("504");
        assertThat(call("DELETE /faults/3", "")).isEqualTo("200 {'hits':0}");

        assertThat(call(control, "POST /reset", "Host: 127.0.0.1", ""))
                .isEqualTo("200 {'brokers':[1],'neverHit':['loseAnswer() on Produce of topic t',"
                        + "'fail(TOPIC_AUTHORIZATION_FAILED) on OffsetCommit of group g']}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        api     | POST /faults               | {'do':'loseAnswer'}
        api     | POST /faults               | {'api':'Vote','do':'loseAnswer'}
        do      | POST /faults               | {'api':'Produce','do':'explode'}
        error   | POST /faults               | {'api':'Produce','do':'fail','error':'NONE'}
        error   | POST /faults               | {'api':'Produce','do':'loseAnswer','error':'INVALID_RECORD'}
        times   | POST /faults               | {'api':'Produce','do':'loseAnswer','times':0}
        times   | POST /faults               | {'api':'Produce','do':'loseAnswer','times':'1'}
        topic   | POST /faults               | {'api':'Heartbeat','do':'loseAnswer','topic':'t'}
        topik   | POST /faults               | {'api':'Produce','do':'loseAnswer','topik':'t'}
        delayMs | POST /faults               | {'api':'Produce','do':'delay'}
        body    | POST /faults               | {'api':
        topic   | POST /topics/none/compact  | {}
        broker  | POST /brokers/7/kill       | {}
        members | POST /groups/g/awaitStable | {}
        address | POST /brokers/1/advertise  | {'address':'localhost'}
        """)
    void aWrongRequestIsToldItsField(String field, String request, String body) throws IOException {
        assertThat(call(request, body)).startsWith("400 {'field':'" + field + "'");
        assertThat(call("DELETE /faults", "")).endsWith("'neverHit':[]}");
    }

    @Test
    void webPagesAreRefused() throws IOException {
        assertThat(call(control, "POST /reset", JSON + "\r\nOrigin: http://site.example", ""))
                .startsWith("403");
        assertThat(call(control, "GET /", JSON + "\r\nSec-Fetch-Site: cross-site", ""))
                .startsWith("403");
        assertThat(call(control, "GET /", "Host: site.example", "")).startsWith("421");
        assertThat(call(control, "POST /reset", "Host: localhost\r\nContent-Type: text/plain", "{}"))
                .startsWith("400");
        assertThat(call("GET /reset", "")).startsWith("405");
    }

    @Test
    void theListenerOutlivesItsBroker() throws IOException {
        assertThat(call("POST /brokers/1/kill", "")).isEqualTo("200 {}");
        assertThat(call("GET /topics/t/records", "")).startsWith("409");
        assertThat(call("POST /brokers/1/restore", "")).isEqualTo("200 {}");

        int port = cluster.broker(1).endpoints().getFirst().port();
        assertThat(call("POST /brokers/1/advertise", "{'address':'127.0.0.1:" + port + "'}"))
                .isEqualTo("200 {}");
        assertThat(cluster.broker(1).bootstrapServers()).isEqualTo("127.0.0.1:" + port);
    }

    @Test
    void aSecuredBrokerNeedsASecondSetting() throws IOException {
        Settings.Builder rights = Settings.builder()
                .set("ottla.test.listener", ":0")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        Settings.Builder logins = Settings.builder()
                .temporaryData()
                .set("ottla.test.listener", ":0")
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_a=\"b\";");
        assertThatThrownBy(rights::build).hasMessageContaining("ottla.test.bypass.security=true");
        assertThatThrownBy(logins::build).hasMessageContaining("ottla.test.bypass.security=true");

        try (Ottla broker =
                Ottla.start(logins.set("ottla.test.bypass.security", "true").build())) {
            Endpoint own = broker.testEndpoint().orElseThrow();
            assertThat(call(own, "POST /reset", JSON, "")).startsWith("200");
            assertThat(call(own, "POST /brokers/1/kill", JSON, ""))
                    .startsWith("409")
                    .contains("fixed port");
        }
    }
}
