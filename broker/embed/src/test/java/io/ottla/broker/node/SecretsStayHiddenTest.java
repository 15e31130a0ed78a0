package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.testkit.Guarantee;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that no password, right or wrong, appears in the log, in answers or in metrics. */
@Timeout(120)
@Tag("full")
@Guarantee("hidden-passwords")
class SecretsStayHiddenTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final String STORE_PASSWORD = "listener.name.sasl_ssl.ssl.keystore.password";

    /** Each password in this test begins with this text, also {@link TestStores#PASSWORD}. */
    private static final String SECRET = "secret-";

    @Test
    @SuppressWarnings("ObjectToString") // The test must notice if Settings gets a toString that shows passwords.
    void noPasswordAppearsInLogsAnswersOrMetrics(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        Path certificate = stores.certificate(keys);
        Settings settings = settings(keys);
        List<String> told = new ArrayList<>(List.of(settings.toString()));
        Logger ottla = (Logger) LoggerFactory.getLogger("io.ottla");
        ottla.setLevel(Level.TRACE);
        try (LogLines log = new LogLines("io.ottla");
                Ottla broker = Ottla.start(settings)) {
            try (Admin admin = admin(broker, certificate, "secret-of-admin")) {
                told.add(outcome(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                "alice",
                                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                                "secret-of-alice")))
                        .all()));
                AlterConfigOp wrong = new AlterConfigOp(
                        new ConfigEntry(STORE_PASSWORD, "secret-that-is-wrong"), AlterConfigOp.OpType.SET);
                told.add(outcome(admin.incrementalAlterConfigs(Map.of(BROKER, List.of(wrong)))
                        .all()));
                told.add(outcome(admin.describeConfigs(List.of(BROKER)).all()));
            }
            try (Admin admin = admin(broker, certificate, "secret-that-is-wrong")) {
                told.add(outcome(admin.listTopics().names()));
            }
            for (String password : List.of("secret-of-admin", "secret-that-is-wrong")) {
                told.add(page(broker, certificate, password));
            }
            told.add(broker.metrics().snapshot().toString());
            broker.close();
            told.add(log.everything());
        } finally {
            ottla.setLevel(null);
        }
        assertThat(told).noneMatch(text -> text.contains(SECRET));
        assertThat(told.toString())
                .contains("ssl.keystore.password is wrong", "Refused the login", "\"level\":\"good\"", "401 ");
    }

    private static Settings settings(Path keys) {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_SSL://localhost:0")
                .set("security.inter.broker.protocol", "SASL_SSL")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("listener.name.sasl_ssl.plain.sasl.jaas.config", PLAIN + "user_admin=\"secret-of-admin\";")
                .set("ssl.keystore.type", "PKCS12")
                .set("ssl.keystore.location", keys.toString())
                .set("ssl.keystore.password", TestStores.PASSWORD)
                .set("ottla.console.listener", ":0")
                .build();
    }

    /** The console's answer to a user with this password, with all headers. */
    private static String page(Ottla broker, Path certificate, String password) throws Exception {
        HttpClient browser = HttpClient.newBuilder()
                .sslContext(TestStores.trusting(certificate))
                .build();
        byte[] login = ("admin:" + password).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("https://" + broker.consoleEndpoint().orElseThrow() + "/api/now"))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .build();
        HttpResponse<String> answer = browser.send(request, HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.headers() + answer.body();
    }

    private static Admin admin(Ottla broker, Path certificate, String password) {
        Map<String, Object> client = new HashMap<>();
        client.put("bootstrap.servers", broker.bootstrapServers());
        client.put("security.protocol", "SASL_SSL");
        client.put("ssl.truststore.type", "PEM");
        client.put("ssl.truststore.location", certificate.toString());
        client.put("sasl.mechanism", "PLAIN");
        client.put("sasl.jaas.config", PLAIN + "username=\"admin\" password=\"" + password + "\";");
        return Admin.create(client);
    }

    /** The result, or the message of the failure. */
    private static String outcome(KafkaFuture<?> future) throws Exception {
        try {
            return String.valueOf(future.get(60, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            return e.getMessage();
        }
    }
}
