package io.ottla.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * For tests: Kafka or Ottla with listeners for TLS, mutual TLS and logins. The certificates are made by {@code ottla
 * certificates}. An access control list shows that clients get the right identity: only {@link #USER} may use topics
 * whose names begin with {@link #OWN_TOPICS}.
 */
public final class SecureTarget implements AutoCloseable {
    public static final String USER = "alice";
    public static final String PASSWORD = "alice-secret";
    public static final String OWN_TOPICS = "alice-";

    private static final String LOGIN = "LOGIN";
    private static final Duration COMMAND_WITHIN = Duration.ofMinutes(2);
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";
    private static final String TOKEN_CHECK =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler";

    /** The ways to connect. Their labels are features of the compatibility matrix. */
    public enum Access {
        TLS("TLS", "TLS"),
        MUTUAL_TLS("mutual TLS", "MUTUAL"),
        PLAIN("SASL PLAIN", LOGIN),
        SCRAM("SASL SCRAM", LOGIN),
        OAUTHBEARER("SASL OAUTHBEARER", LOGIN);

        private final String feature;
        private final String listener;

        Access(String feature, String listener) {
            this.feature = feature;
            this.listener = listener;
        }

        public String feature() {
            return feature;
        }

        /**
         * The name of a topic for a test of this access. Only clients with the identity {@link #USER} may use it.
         * With {@link #TLS}, clients have no identity, and anyone may use the topic.
         */
        public String topic(String name) {
            return this == TLS ? name : OWN_TOPICS + name;
        }
    }

    private final Target target;
    private final Map<String, Integer> ports;
    private final Path certificates;
    private final SignedToken token;

    private SecureTarget(Target target, Map<String, Integer> ports, Path certificates, SignedToken token) {
        this.target = target;
        this.ports = ports;
        this.certificates = certificates;
        this.token = token;
    }

    /** Starts a broker in a temporary folder, which stays if a test fails. */
    public static SecureTarget start(TargetKind kind) {
        return start(kind, Map.of());
    }

    /** @param more further settings of the broker */
    public static SecureTarget start(TargetKind kind, Map<String, String> more) {
        try {
            Path folder = TestFolders.forFixture("ottla-secure");
            Path certificates = makeCertificates(folder.resolve("certificates"));
            List<Integer> free = FreePorts.pick(3);
            Map<String, Integer> ports = Map.of("TLS", free.get(0), "MUTUAL", free.get(1), LOGIN, free.get(2));
            SignedToken token = SignedToken.make(folder, USER);
            TargetSettings settings =
                    withLogins(TargetSettings.in(folder).withQuickGroups().with(more), token);
            Target target = kind.create(withListeners(kind, settings, ports, certificates));
            SecureTarget secure = new SecureTarget(target, ports, certificates, token);
            try {
                target.start();
                addScramUser(target);
                reserveTopics(target);
            } catch (AssertionError e) {
                secure.close();
                throw e;
            }
            return secure;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path makeCertificates(Path folder) {
        ottla("certificates", "--client", USER, "--output", folder.toString());
        return folder;
    }

    /** Uses a tool, because some tests have no Kafka client on their class path. */
    private static void addScramUser(Target target) {
        ottla(
                "configs",
                "--bootstrap-server",
                target.bootstrap(),
                "--alter",
                "--entity-type",
                "users",
                "--entity-name",
                USER,
                "--add-config",
                "SCRAM-SHA-256=[iterations=4096,password=" + PASSWORD + "]");
    }

    private static void reserveTopics(Target target) {
        ottla(
                "kafka-acls",
                "--bootstrap-server",
                target.bootstrap(),
                "--add",
                "--allow-principal",
                "User:" + USER,
                "--operation",
                "All",
                "--topic",
                OWN_TOPICS,
                "--resource-pattern-type",
                "prefixed");
    }

    private static void ottla(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(arguments));
        ToolResult result = ToolProcess.run(command, null, COMMAND_WITHIN);
        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    private static TargetSettings withLogins(TargetSettings settings, SignedToken token) {
        return settings.with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true")
                .with("listener.name.mutual.ssl.client.auth", "required")
                .with("listener.name.mutual.ssl.principal.mapping.rules", "RULE:^CN=([^,]+).*$/$1/")
                .with("listener.name.login.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER")
                .with("listener.name.login.scram-sha-256.sasl.jaas.config", SCRAM + ";")
                .with("listener.name.login.plain.sasl.jaas.config", PLAIN + " user_" + USER + "=\"" + PASSWORD + "\";")
                .with("listener.name.login.oauthbearer.sasl.jaas.config", OAUTH + ";")
                .with("listener.name.login.oauthbearer.sasl.server.callback.handler.class", TOKEN_CHECK)
                .with("sasl.oauthbearer.jwks.endpoint.url", token.keys().toUri().toString())
                .with("sasl.oauthbearer.expected.issuer", SignedToken.ISSUER)
                .with("sasl.oauthbearer.expected.audience", SignedToken.AUDIENCE);
    }

    private static TargetSettings withListeners(
            TargetKind kind, TargetSettings plain, Map<String, Integer> ports, Path certificates) throws IOException {
        StringBuilder listeners = new StringBuilder("PLAINTEXT://" + plain.host() + ":" + plain.port());
        ports.forEach((name, port) -> listeners.append("," + name + "://" + plain.host() + ":" + port));
        String controller =
                kind == TargetKind.REFERENCE ? ",CONTROLLER://" + plain.host() + ":" + plain.controllerPort() : "";
        TargetSettings settings = plain.with("listeners", listeners + controller)
                .with("advertised.listeners", listeners.toString())
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,TLS:SSL,MUTUAL:SSL,LOGIN:SASL_SSL")
                .with("inter.broker.listener.name", "PLAINTEXT");
        Properties made = new Properties();
        try (var in = Files.newInputStream(certificates.resolve("broker.properties"))) {
            made.load(in);
        }
        for (String key : made.stringPropertyNames()) {
            if (key.startsWith("ssl.") && !key.equals("ssl.client.auth")) {
                settings = settings.with(key, made.getProperty(key));
            }
        }
        return settings;
    }

    public String bootstrap(Access access) {
        return target.settings().host() + ":" + ports.get(access.listener);
    }

    /** A valid token of {@link #USER}. */
    public String token() {
        return token.text();
    }

    /** The certificate of the authority, as PEM. */
    public Path authority() {
        return certificates.resolve("ca.pem");
    }

    /** The key and certificate of a client, as PEM. */
    public Path identity() {
        return certificates.resolve(USER + ".pem");
    }

    /** The addresses, files, login and token that scripts in other languages need, as JSON. */
    public String json() {
        StringBuilder json = new StringBuilder("{");
        for (Access access : Access.values()) {
            json.append("\"%s\": \"%s\", ".formatted(access.feature(), bootstrap(access)));
        }
        return json.append("\"ca\": \"%s\", \"identity\": \"%s\", \"user\": \"%s\", \"password\": \"%s\", "
                        .formatted(authority(), identity(), USER, PASSWORD))
                .append("\"token\": \"%s\", \"ownTopics\": \"%s\"}".formatted(token.text(), OWN_TOPICS))
                .toString();
    }

    /** The settings of a Java client of any version. */
    public Map<String, Object> clientSettings(Access access) throws IOException {
        Map<String, Object> settings = new HashMap<>();
        settings.put("security.protocol", access.listener.equals(LOGIN) ? "SASL_SSL" : "SSL");
        settings.put("ssl.truststore.type", "PKCS12");
        settings.put("ssl.truststore.password", PASSWORD);
        settings.put("ssl.truststore.location", store("ca.pem"));
        String user = " username=\"" + USER + "\" password=\"" + PASSWORD + "\";";
        switch (access) {
            case TLS -> {
                // The trust store is enough.
            }
            case MUTUAL_TLS -> {
                settings.put("ssl.keystore.type", "PKCS12");
                settings.put("ssl.keystore.password", PASSWORD);
                settings.put("ssl.keystore.location", store(USER + ".pem"));
            }
            case PLAIN -> {
                settings.put("sasl.mechanism", "PLAIN");
                settings.put("sasl.jaas.config", PLAIN + user);
            }
            case SCRAM -> {
                settings.put("sasl.mechanism", "SCRAM-SHA-256");
                settings.put("sasl.jaas.config", SCRAM + user);
            }
            case OAUTHBEARER -> {
                // Kafka's own classes do not read this token. The test driver adds a class that passes it to the
                // client.
                settings.put("sasl.mechanism", "OAUTHBEARER");
                settings.put("sasl.jaas.config", OAUTH + " token=\"" + token.text() + "\";");
            }
        }
        return settings;
    }

    private String store(String pem) throws IOException {
        return ClientStores.of(certificates.resolve(pem), PASSWORD).toString();
    }

    @Override
    public void close() {
        target.close();
    }
}
