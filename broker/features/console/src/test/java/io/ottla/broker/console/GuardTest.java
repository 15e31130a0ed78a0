package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.console.Guard.Sender;
import io.ottla.broker.console.request.Refusal;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which senders the console answers. A null stands for a missing header. A request that changes something needs
 * the header {@code X-Ottla-Console}; its value is the last argument of {@code Sender}.
 */
class GuardTest {
    private static final String HOST = "localhost:9405";

    private final Guard guard = new Guard(
            new KnownHosts(Set.of("kafka.example.org"), Set.of("proxy.example.org", "edge:8443", "gate:443")));

    private void assertAnswered(Sender sender) {
        assertThatCode(() -> guard.check(sender)).doesNotThrowAnyException();
    }

    private void assertRefused(Sender sender, int status) {
        assertThatThrownBy(() -> guard.check(sender))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.status()).isEqualTo(status));
    }

    private static Sender reader(String host) {
        return new Sender("GET", host, null, null, null, null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"localhost", "LOCALHOST:80", "127.0.0.1:9405", "10.1.2.3", "[::1]:9405", "Kafka.example.org:9405"
            })
    void addressesAndKnownNamesLeadToTheConsole(String host) {
        assertAnswered(reader(host));
    }

    /** The name of a hostile site may resolve to the loopback address (DNS rebinding). */
    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {
                "",
                "evil.example.org",
                "localhost.evil.example.org",
                "127.0.0.1.evil.example.org",
                "kafka.example.org.",
                "localhost:9405@evil.example.org",
                "localhost evil",
                "[::1"
            })
    void otherNamesAreRefused(String host) {
        assertRefused(reader(host), 421);
    }

    @Test
    void thePageOfTheConsoleMaySend() {
        assertAnswered(new Sender("POST", HOST, "http://" + HOST, "same-origin", "cors", "1"));
    }

    @Test
    void behindAProxyWithTlsThePageMaySendToo() {
        assertAnswered(
                new Sender("POST", "kafka.example.org", "https://kafka.example.org", "same-origin", "cors", "1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://proxy.example.org", "https://edge:8443", "https://gate"})
    void aProxyInTheSettingsMayReplaceTheHost(String origin) {
        assertAnswered(new Sender("POST", HOST, origin, "same-origin", "cors", "1"));
        assertRefused(new Sender("POST", HOST, origin, "same-site", "cors", "1"), 403);
        assertRefused(new Sender("POST", HOST, origin, "same-origin", "cors", null), 403);
        assertRefused(new Sender("POST", "evil.example.org", origin, "same-origin", "cors", "1"), 421);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://proxy.example.org:8443",
                "https://edge",
                "http://gate",
                "https://a.proxy.example.org",
                "https://kafka.example.org",
                "ftp://proxy.example.org"
            })
    void theNeighboursOfAProxyAreOtherSites(String origin) {
        assertRefused(new Sender("POST", HOST, origin, null, "cors", "1"), 403);
    }

    @Test
    void aScriptWithoutABrowserMaySendWithTheHeader() {
        assertAnswered(new Sender("POST", HOST, null, null, null, "1"));
        assertRefused(new Sender("POST", HOST, null, null, null, null), 403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "http://evil.example.org", "http://localhost", "http://localhost:9405.evil.org"})
    void otherOriginsAreRefusedEvenWithTheHeader(String origin) {
        assertRefused(new Sender("POST", HOST, origin, null, "cors", "1"), 403);
        assertRefused(new Sender("GET", HOST, origin, null, "cors", null), 403);
    }

    @Test
    void otherPagesMayLinkToTheConsoleButNotLoadItsPicturesOrScripts() {
        assertAnswered(new Sender("GET", HOST, null, "cross-site", "navigate", null));
        assertRefused(new Sender("GET", HOST, null, "cross-site", "no-cors", null), 403);
        assertRefused(new Sender("GET", HOST, null, "same-site", "no-cors", null), 403);
        assertRefused(new Sender("POST", HOST, null, "cross-site", "navigate", "1"), 403);
    }
}
