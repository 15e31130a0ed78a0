package io.ottla.compat.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.ottla.compat.SignedToken;
import io.ottla.compat.process.TargetKind;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes and clients log in by Strimzi's OAuth library, with an issuer on this machine. */
@Tag("long")
class StrimziOauthTest {
    private static final String STRIMZI = "io.strimzi.kafka.oauth.";
    private static final String LOGIN = STRIMZI + "client.JaasClientOauthLoginCallbackHandler";
    private static final String JARS = "(kafka-oauth|nimbus|json-path|json-smart|accessors-smart).*[.]jar";

    @TempDir
    Path folder;

    private HttpServer issuer;

    @BeforeEach
    void startIssuer() throws IOException {
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.start();
    }

    @AfterEach
    void stopIssuer() {
        issuer.stop(0);
    }

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void onlyATokenOfTheIssuerLogsIn(TargetKind kind) throws Exception {
        String forged = clientOptions("/forged", SignedToken.make(folder, "alice"));
        SignedToken token = SignedToken.make(folder, "alice");
        String valid = clientOptions("/token", token);
        Map<String, String> keys = PluginCluster.tokenKeys(
                STRIMZI + "server.JaasServerOauthValidatorCallbackHandler",
                LOGIN,
                valid
                        + " oauth.jwks.endpoint.uri=\"%s\" oauth.valid.issuer.uri=\"%s\" oauth.check.access.token.type=false"
                                .formatted(serve("/keys", Files.readString(token.keys())), SignedToken.ISSUER));
        keys.put("principal.builder.class", STRIMZI + "server.OAuthKafkaPrincipalBuilder");
        keys.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        keys.put("super.users", "User:alice");
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().matches(JARS))
                .toList();

        try (PluginCluster cluster = PluginCluster.start(kind, folder, jars, keys);
                Admin alice = admin(cluster, valid);
                Admin forger = admin(cluster, forged)) {
            assertThat(alice.createTopics(List.of(new NewTopic("t", 1, (short) 3)))
                            .replicationFactor("t")
                            .get())
                    .isEqualTo(3);
            assertThatThrownBy(forger.listTopics().names()::get)
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("Signature check failed");
        }
    }

    private static Admin admin(PluginCluster cluster, String options) {
        Map<String, Object> settings = cluster.client("OAUTHBEARER", PluginCluster.OAUTH + options + ";");
        settings.put("sasl.login.callback.handler.class", LOGIN);
        return Admin.create(settings);
    }

    private String clientOptions(String path, SignedToken token) {
        return "oauth.client.id=a oauth.client.secret=b oauth.token.endpoint.uri=\"%s\""
                .formatted(serve(path, "{\"access_token\":\"" + token.text() + "\",\"expires_in\":3600}"));
    }

    private String serve(String path, String json) {
        issuer.createContext(path, exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(json.getBytes(UTF_8));
            }
        });
        return "http://127.0.0.1:" + issuer.getAddress().getPort() + path;
    }
}
