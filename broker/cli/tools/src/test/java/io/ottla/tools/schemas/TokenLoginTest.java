package io.ottla.tools.schemas;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.tools.registry.FakeRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command logs in to the registry with the OAuth token that its settings name. */
class TokenLoginTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private final FakeRegistry registry = new FakeRegistry();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        System.clearProperty(ALLOWED_URLS);
        registry.close();
    }

    @Test
    void theTokensUrlNeedsNoSystemProperty() throws IOException {
        assertThat(listSubjects(UTF_8)).contains("orders-value");
    }

    @Test
    void theSettingsMayBeInUtf16() throws IOException {
        assertThat(listSubjects(UTF_16)).contains("orders-value");
    }

    @Test
    void aUsersOwnListOfUrlsStaysInForce() {
        System.setProperty(ALLOWED_URLS, "");

        assertThatThrownBy(() -> listSubjects(UTF_8)).hasMessageContaining(ALLOWED_URLS);
    }

    private String listSubjects(Charset ofSettings) throws IOException {
        long nowSeconds = Instant.now().getEpochSecond();
        String claims = "{\"sub\":\"ann\",\"iat\":%d,\"exp\":%d}".formatted(nowSeconds, nowSeconds + 3600);
        String token = base64("{\"alg\":\"RS256\"}") + "." + base64(claims) + "." + base64("signature");
        Path tokenFile = Files.writeString(folder.resolve("token.jwt"), token);
        registry.require("Bearer " + token);
        registry.answer("/schemas/types", 200, "[]");
        registry.answer("/subjects", 200, "[\"orders-value\"]");
        // Kafka shares one login among all clients with the same JAAS text, so each test has its own text.
        String settings = """
                schema.registry.url=%s
                bearer.auth.credentials.source=SASL_OAUTHBEARER_INHERIT
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=OAUTHBEARER
                sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required test="%s";
                sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
                sasl.oauthbearer.token.endpoint.url=%s
                """.formatted(registry.url(), folder.getFileName(), tokenFile.toUri());
        Path file = Files.writeString(folder.resolve("client.properties"), settings, ofSettings);
        var out = new ByteArrayOutputStream();
        SchemasCommand.run(
                List.of("list", "--names", "--command-config", file.toString()),
                List.of(),
                new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8);
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }
}
