package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.security.oauth.OwnTokenSettings.Client;
import io.ottla.testkit.FreePorts;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a node gets the OAUTHBEARER token for its logins to other nodes. Each error message names the setting to
 * check, and the cause.
 */
@Timeout(120)
@Tag("full")
class TokenEndpointTest {
    private static final String KEY = "sasl.oauthbearer.token.endpoint.url";
    private static final long HOUR = 3_600_000;

    private TokenServer server;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws Exception {
        server = new TokenServer(HOUR);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static OwnTokenSettings settings(String address, String secret, int timeoutMs) {
        return new OwnTokenSettings(
                KEY,
                URI.create(address),
                IssuerTls.OF_JAVA,
                Optional.of(new Client("the.secret", TokenServer.ID, secret, TokenServer.SCOPE, false)),
                timeoutMs,
                timeoutMs,
                TokenTimesTest.DEFAULTS);
    }

    private static OwnToken ask(String address) throws NoTokenException {
        return ask(settings(address, TokenServer.SECRET, 60_000));
    }

    private static OwnToken ask(OwnTokenSettings settings) throws NoTokenException {
        return new TokenEndpoint(settings, settings.client().orElseThrow()).ask();
    }

    private static void refused(String address, String message) {
        assertThatThrownBy(() -> ask(address))
                .isInstanceOf(NoTokenException.class)
                .hasMessageContaining(KEY)
                .hasMessageContaining(message)
                .hasMessageNotContaining(TokenServer.SECRET);
    }

    @Test
    void theSecretIsExchangedForAToken() throws Exception {
        long beforeMs = System.currentTimeMillis();

        OwnToken token = ask(server.tokens());

        assertThat(token.expiresMs()).isBetween(beforeMs + HOUR, System.currentTimeMillis() + HOUR);
        assertThat(token.toString()).doesNotContain(token.text());
    }

    @Test
    void aRefusedSecretIsNotShownInTheError() {
        assertThatThrownBy(() -> ask(settings(server.tokens(), "hunter3", 60_000)))
                .hasMessage(server.tokens() + " (" + KEY
                        + ") refused the id or the secret of this node (the.secret), with status 401");
    }

    @Test
    void wrongAddressesAreNamed() throws Exception {
        refused(server.address("/nowhere"), "responded with status 404");
        refused(
                "http://a:" + TokenServer.SECRET + "@127.0.0.1:" + FreePorts.pick() + "/t?s=" + TokenServer.SECRET,
                "/t (" + KEY + ") cannot be reached: it accepts no connection");
        server.publish("/elsewhere", 302, "");
        refused(server.address("/elsewhere"), "responded with status 302");
    }

    @Test
    void answersWithoutATokenAreRefused() {
        String[] answers = {
            "",
            "text",
            "{}",
            "{\"access_token\":7}",
            "{\"access_token\":\"hunter2\"}",
            "{\"access_token\":\"e30.e30.\"}"
        };
        for (int i = 0; i < answers.length; i++) {
            server.publish("/answer-" + i, 200, answers[i]);
            refused(server.address("/answer-" + i), "has no JSON Web Token with the claim exp");
        }
        server.publish("/large", 200, " ".repeat(TokenSource.Issuer.BYTES_MAX + 1));
        refused(server.address("/large"), "its response has more than 524288 bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\n\r\n"})
    void anEndlessAnswerIsGivenUp(String start) throws Exception {
        try (EndlessServer endless = new EndlessServer(start)) {
            String address = endless.address("/token");

            assertThatThrownBy(() -> ask(settings(address, TokenServer.SECRET, 300)))
                    .hasMessageStartingWith(address + " (" + KEY + ") cannot be reached: no response within");
        }
    }

    @Test
    void aTokenFileIsReadAgainEachTime() throws Exception {
        Path path = folder.resolve("token.jwt");
        TokenFile file = new TokenFile(new OwnTokenSettings(
                KEY, path.toUri(), IssuerTls.OF_JAVA, Optional.empty(), 1, 1, TokenTimesTest.DEFAULTS));
        assertThatThrownBy(file::ask)
                .hasMessage("the file " + path + " (" + KEY + ") cannot be read: NoSuchFileException");

        String token = server.token(HOUR);
        Files.writeString(path, token + "\n");
        assertThat(file.ask().text()).isEqualTo(token);

        Files.writeString(path, "hunter2");
        assertThatThrownBy(file::ask).hasMessageContaining("no JSON Web Token").hasMessageNotContaining("hunter2");
    }
}
