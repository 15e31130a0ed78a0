package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.TestTokens;
import io.ottla.controller.access.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries each route of the registry with each right, and with each kind of login. */
@Timeout(300)
@Tag("full")
class RegistryRoutesTest {
    /** Each route with the right that it needs: none but a login, one on the subject's topic, or one on the cluster. */
    private static final List<String> TABLE = """
            LOGIN GET /
            LOGIN GET /config
            LOGIN GET /contexts
            LOGIN GET /mode
            LOGIN GET /schemas
            LOGIN GET /schemas/types
            LOGIN GET /subjects
            LOGIN GET /v1/metadata/id
            LOGIN GET /v1/metadata/version
            DESCRIBE GET /config/{subject}
            DESCRIBE GET /mode/{subject}
            DESCRIBE GET /schemas/guids/{guid}
            DESCRIBE GET /schemas/guids/{guid}/ids
            DESCRIBE GET /schemas/ids/{id}
            DESCRIBE GET /schemas/ids/{id}/schema
            DESCRIBE GET /schemas/ids/{id}/subjects
            DESCRIBE GET /schemas/ids/{id}/versions
            DESCRIBE GET /subjects/{subject}/metadata
            DESCRIBE GET /subjects/{subject}/versions
            DESCRIBE GET /subjects/{subject}/versions/{version}
            DESCRIBE GET /subjects/{subject}/versions/{version}/referencedby
            DESCRIBE GET /subjects/{subject}/versions/{version}/schema
            DESCRIBE POST /compatibility/subjects/{subject}/versions
            DESCRIBE POST /compatibility/subjects/{subject}/versions/{version}
            DESCRIBE POST /subjects/{subject}
            WRITE POST /subjects/{subject}/versions
            ALTER_CONFIGS PUT /config/{subject}
            ALTER_CONFIGS PUT /mode/{subject}
            ALTER_CONFIGS DELETE /config/{subject}
            ALTER_CONFIGS DELETE /mode/{subject}
            ALTER_CONFIGS DELETE /subjects/{subject}
            ALTER_CONFIGS DELETE /subjects/{subject}/versions/{version}
            CLUSTER PUT /config
            CLUSTER PUT /mode
            CLUSTER DELETE /config
            CLUSTER DELETE /mode
            """.lines().toList();

    /** Alice has each of these rights on the topics whose names begin with that of the right. Write implies Describe. */
    private static final List<Operation> HELD =
            List.of(Operation.DESCRIBE_CONFIGS, Operation.DESCRIBE, Operation.WRITE, Operation.ALTER_CONFIGS);

    @TempDir
    private Path folder;

    private int subjects;

    /** @param stranger has no login, or one that the listener does not know */
    private record Clients(RegistryClient admin, RegistryClient alice, RegistryClient stranger) {}

    @Test
    void theTableHasEachReleasedRoute() throws IOException {
        List<String> released;
        try (var text = getClass().getResourceAsStream("/release/routes-1.4.0.txt")) {
            released = new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("registry "))
                    .map(line -> line.split(" ", 2)[1])
                    .toList();
        }

        assertThat(TABLE).map(row -> row.split(" ", 2)[1]).containsAll(released);
    }

    @Test
    void withAPassword() throws Exception {
        Map<String, String> users = Map.of(
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.ext.plain.sasl.jaas.config",
                SaslMechanism.PLAIN.moduleClass() + " required user_admin=a user_alice=b;");
        try (Ottla broker =
                Ottla.start(GuardedBroker.settings("SASL_PLAINTEXT", users).build())) {
            RegistryClient nobody = RegistryClient.of(broker);
            check(broker, "User:alice", new Clients(nobody.as("admin", "a"), nobody.as("alice", "b"), nobody));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:alice", "Group:payments"})
    void withAToken(String inAcls) throws Exception {
        TestTokens tokens = new TestTokens(folder);
        Settings settings = GuardedBroker.settings("SASL_PLAINTEXT", tokens.settings())
                .set("sasl.enabled.mechanisms", "OAUTHBEARER")
                .set("ottla.oauthbearer.groups.claim.name", "groups")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient nobody = RegistryClient.of(broker);
            RegistryClient alice = nobody.withToken(tokens.of("alice", "payments"));
            check(broker, inAcls, new Clients(nobody.withToken(tokens.of("admin")), alice, nobody));
        }
    }

    /** No rule makes a name from the stranger's certificate. */
    @Test
    void withACertificate() throws Exception {
        var certificates = new TestCertificates(folder, "admin", "alice", "x-1");
        Settings settings = GuardedBroker.settings("SSL", certificates.settings())
                .set("ssl.client.auth", "required")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            String url = broker.schemaRegistryUrl().orElseThrow();
            check(
                    broker,
                    "User:alice",
                    new Clients(
                            certificates.clientOf(url, Optional.of("admin")),
                            certificates.clientOf(url, Optional.of("alice")),
                            certificates.clientOf(url, Optional.of("x-1"))));

            RegistryClient without = certificates.clientOf(url, Optional.empty());
            assertThatThrownBy(() -> without.get("/subjects")).hasCauseInstanceOf(IOException.class);
        }
    }

    private void check(Ottla broker, String principal, Clients clients) throws IOException {
        for (Operation held : HELD) {
            GuardedBroker.allow(broker, principal, held, held + "-");
        }
        List<String> wrong = new ArrayList<>();
        for (String row : TABLE) {
            String needed = row.split(" ", -1)[0];
            for (Operation held : HELD) {
                boolean isAllowed = needed.equals("LOGIN")
                        || needed.equals(held.name())
                        || (needed.equals("DESCRIBE") && held == Operation.WRITE);
                Function<RegistryClient, String> request = prepare(clients.admin(), row, held);
                String ofStranger = request.apply(clients.stranger());
                String ofAlice = request.apply(clients.alice());
                // The list of a GUID's ids leaves out those that the user may not see.
                boolean isRefused = row.endsWith("/ids") ? ofAlice.equals("200 []") : ofAlice.startsWith("403 ");
                boolean isRight = isAllowed ? ofAlice.startsWith("200 ") && !isRefused : isRefused;
                if (!ofStranger.startsWith("401 ") || !isRight) {
                    wrong.add(row + " with " + held + ": " + ofAlice + "; the stranger: " + ofStranger);
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(clients.alice().get("/subjects")).contains("WRITE-").doesNotContain("DESCRIBE_CONFIGS-");
    }

    /** Registers a new subject on which alice has one right, and returns the row's request about that subject. */
    private Function<RegistryClient, String> prepare(RegistryClient admin, String row, Operation held) {
        subjects++;
        String subject = held + "-" + subjects + "-value";
        String body = "{\"schema\":\"w" + subjects + "\",\"compatibility\":\"NONE\",\"mode\":\"READWRITE\"}";
        int id = admin.idOf(subject, "w" + subjects);
        if (row.contains("/config/") || row.contains("/mode/")) {
            assertThat(admin.send("PUT", "/config/" + subject, body)).startsWith("200 ");
            assertThat(admin.send("PUT", "/mode/" + subject, body)).startsWith("200 ");
        }
        String[] cells = row.split(" ", -1);
        String path = cells[2].replace("{subject}", subject)
                .replace("{version}", "1")
                .replace("{id}", Integer.toString(id))
                .replace("{guid}", admin.get("/schemas/ids/" + id).replaceFirst(".*\"guid\":\"([^\"]+).*", "$1"));
        return client -> client.send(cells[1], path, cells[1].startsWith("P") ? body : "");
    }
}
