package io.ottla.compat.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.Installation;
import io.ottla.compat.SecureTarget;
import io.ottla.compat.SecureTarget.Access;
import io.ottla.compat.SignedToken;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Registers schemas with a token and with a certificate, by Confluent's Java client and by {@code ottla schemas}. Only
 * alice may write to the subject, so a success shows that the registry knows her.
 */
@Tag("long")
@Timeout(400)
class SchemaLoginsTest {
    private static final Path CLIENTS = Installation.root().resolve("compat-tests/clients/schemas");
    private static final String SUBJECT = SecureTarget.OWN_TOPICS + "value";
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final String address = "127.0.0.1:" + FreePorts.pick();

    @TempDir
    private Path folder;

    /** The commands before the start of a client. */
    private String shell = "";

    private SecureTarget start(String listener) {
        return SecureTarget.start(
                TargetKind.OTTLA, Map.of("ottla.schemas.listener", address, "ottla.schemas.logins.listener", listener));
    }

    @Test
    void withAToken() throws Exception {
        try (SecureTarget broker = start("LOGIN")) {
            Path token = Files.writeString(folder.resolve("token.jwt"), broker.token());
            Path ofCommand =
                    file(broker, "", """
                    security.protocol=SASL_SSL
                    sasl.mechanism=OAUTHBEARER
                    sasl.jaas.config=%1$sOAuthBearerLoginModule required;
                    sasl.login.callback.handler.class=%1$sOAuthBearerLoginCallbackHandler
                    sasl.oauthbearer.token.endpoint.url=%2$s
                    """.formatted("org.apache.kafka.common.security.oauthbearer.", token.toUri()));
            registerByCommand(broker.bootstrap(Access.OAUTHBEARER), ofCommand, token);

            String fixed = """
                    bearer.auth.credentials.source=STATIC_TOKEN
                    bearer.auth.logical.cluster=lsrc-1
                    bearer.auth.identity.pool.id=pool-1
                    bearer.auth.token=""";
            String forged = SignedToken.make(folder, SecureTarget.USER).text();
            try (PublicIssuer issuer = new PublicIssuer(folder, broker.token())) {
                Files.copy(broker.authority(), folder.resolve("ca.pem"));
                String fetched = issuer.local(blockOfManual("properties"));
                shell = "cd '" + folder + "'\n" + issuer.local(blockOfManual("sh")) + issuer.trustOfJava();

                assertThat(registerByConfluent(broker, fixed + broker.token(), fetched, fixed + forged, ""))
                        .containsExactly("STATUS 200", "STATUS 200", "STATUS 401", "STATUS 401");
                fetchTokenAsNewerClientsDo(broker, file(broker, "schema.registry.", fetched));
            }
        }
    }

    private static String blockOfManual(String language) throws IOException {
        String page = Files.readString(Installation.root().resolve("docs/schemas.md"));
        return page.split("# Serializers with OAuth\n", -1)[1]
                .split("```" + language + "\n", -1)[1]
                .split("```", -1)[0];
    }

    /**
     * Maven Central has Confluent's client only in version 7.5. Newer ones fetch their token by Kafka's classes, and give
     * them the registry's TLS settings as the options of a login module. Here, a tool of Kafka does the same.
     */
    private void fetchTokenAsNewerClientsDo(SecureTarget broker, Path ofSerializer) throws IOException {
        Properties given = new Properties();
        given.load(new StringReader(Files.readString(ofSerializer)));
        Path settings = file(broker, "", """
                security.protocol=SASL_SSL
                sasl.mechanism=OAUTHBEARER
                sasl.jaas.config=%1$sOAuthBearerLoginModule required clientId=alice clientSecret=secret \
                  ssl.truststore.type=PEM ssl.truststore.location="%2$s";
                sasl.login.callback.handler.class=%1$sOAuthBearerLoginCallbackHandler
                sasl.oauthbearer.token.endpoint.url=%3$s
                """.formatted(
                        "org.apache.kafka.common.security.oauthbearer.",
                        given.getProperty("schema.registry.ssl.truststore.location"),
                        given.getProperty("bearer.auth.issuer.endpoint.url")));
        runJava(
                Installation.referenceClassPath(),
                "org.apache.kafka.tools.TopicCommand",
                List.of(
                        "--list",
                        "--bootstrap-server",
                        broker.bootstrap(Access.OAUTHBEARER),
                        "--command-config",
                        settings.toString()));
    }

    @Test
    void withACertificate() throws IOException {
        try (SecureTarget broker = start("MUTUAL")) {
            String keys = "%1$sssl.keystore.type=PEM\n%1$sssl.keystore.location=" + broker.identity() + "\n";
            Path ofCommand = file(broker, "", "security.protocol=SSL\n" + keys.formatted(""));
            registerByCommand(broker.bootstrap(Access.MUTUAL_TLS), ofCommand, folder);

            assertThat(registerByConfluent(broker, keys.formatted("schema.registry.")))
                    .containsExactly("STATUS 200");
        }
    }

    /** Writes a client's settings. The keys of its trust store get a prefix. */
    private Path file(SecureTarget broker, String prefix, String login) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "client", ".properties"), """
                schema.registry.url=https://%1$s
                %2$sssl.truststore.type=PEM
                %2$sssl.truststore.location=%3$s
                %4$s
                """.formatted(
                        address, prefix, broker.authority(), login));
    }

    /** The command has only its login for the brokers. */
    private void registerByCommand(String bootstrap, Path settings, Path allowedUrl) throws IOException {
        Path schema = Files.writeString(folder.resolve("text.avsc"), "\"string\"");
        List<String> command = List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "KAFKA_OPTS=-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + allowedUrl.toUri(),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString(),
                "schemas",
                "register",
                SecureTarget.OWN_TOPICS + "key",
                schema.toString(),
                "--bootstrap-server",
                bootstrap,
                "--command-config",
                settings.toString());
        ToolResult result = ToolProcess.run(command, null, WITHIN);
        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    private List<String> registerByConfluent(SecureTarget broker, String... logins) throws IOException {
        assumeTrue(Files.exists(CLIENTS.resolve("target/java")), "compat-tests/run installs Confluent's client");
        List<String> arguments = new ArrayList<>(List.of(SUBJECT));
        for (String login : logins) {
            arguments.add(file(broker, "schema.registry.", login).toString());
        }
        String classPath = CLIENTS.resolve("target/java") + "/*:" + Installation.referenceClassPath();
        return runJava(classPath, CLIENTS.resolve("ConfluentLogin.java").toString(), arguments).stream()
                .filter(line -> line.startsWith("STATUS"))
                .toList();
    }

    private List<String> runJava(String classPath, String program, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("sh", "-ec", shell + "exec \"$@\"", "sh"));
        command.addAll(List.of(Installation.java().toString(), "-XX:TieredStopAtLevel=1", "-cp", classPath, program));
        command.addAll(arguments);
        ToolResult result = ToolProcess.run(command, null, WITHIN);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.lines();
    }
}
