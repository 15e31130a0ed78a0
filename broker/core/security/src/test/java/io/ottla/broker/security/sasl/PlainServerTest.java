package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.sasl.SaslServer.Step;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests logins by the SASL mechanism PLAIN. The client's message is {@code user \0 user \0 password}, and its first
 * part may be empty.
 */
class PlainServerTest {

    @Test
    void theRightPasswordLogsIn() {
        assertThat(((Step.LoggedIn) step("\0alice\0secret")).user()).isEqualTo("alice");
        assertThat(((Step.LoggedIn) step("alice\0alice\0secret")).user()).isEqualTo("alice");
    }

    @Test
    void wrongPasswordsAndUnknownUsersFailAlike() {
        assertThat(step("\0alice\0wrong"))
                .isInstanceOf(Step.Refused.class)
                .usingRecursiveComparison()
                .ignoringFields("forLog")
                .isEqualTo(step("\0bob\0secret"))
                .isEqualTo(step("\0bob\0secret?"));
    }

    /**
     * Kafka's tools read their settings as ISO-8859-1, and send passwords in UTF-8. So a password that was saved in
     * UTF-8 arrives encoded twice.
     */
    @Test
    void aPasswordEncodedTwiceLogsIn() {
        PlainServer server = new PlainServer(Map.of("j\u00F6rg", "\u20AC\u00E4", "bob", "?"));
        String message = "\0j\u00F6rg\0\u20AC\u00E4";
        String twice = new String(message.getBytes(UTF_8), ISO_8859_1);

        assertThat(server.step(message.getBytes(UTF_8))).isInstanceOf(Step.LoggedIn.class);
        assertThat(((Step.LoggedIn) server.step(twice.getBytes(UTF_8))).user()).isEqualTo("j\u00F6rg");
        assertThat(server.step("\0bob\0\u20AC".getBytes(UTF_8))).isInstanceOf(Step.Refused.class);
    }

    @Test
    void malformedMessagesAndLoginsForAnotherUserAreRefused() {
        for (String message : new String[] {
            "", "alice", "alice\0secret", "\0alice\0", "\0\0secret", "bob\0alice\0secret", "\0alice\0secret\0", "\0\0"
        }) {
            assertThat(step(message)).as(message.replace('\0', '0')).isInstanceOf(Step.Refused.class);
        }
    }

    private static Step step(String message) {
        return new PlainServer(Map.of("alice", "secret")).step(message.getBytes(UTF_8));
    }
}
