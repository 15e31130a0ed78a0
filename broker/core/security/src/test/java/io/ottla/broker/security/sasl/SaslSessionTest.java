package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.sasl.SaslServer.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when a client may log in, as whom, and how long its login holds. */
class SaslSessionTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final byte[] ALICE = "\0alice\0a".getBytes(UTF_8);
    private static final byte[] BOB = "\0bob\0b".getBytes(UTF_8);

    @Test
    void aClientIsKnownAfterTheLastMessage() {
        SaslSession session = session(0);
        assertThat(session.isKnown(0)).isFalse();

        assertThat(session.begin("PLAIN", false, 0)).isTrue();
        assertThat(session.isKnown(0)).isFalse();
        assertThat(session.mayBegin(0)).isFalse();

        assertThat(session.step(ALICE, 0)).isInstanceOf(Step.LoggedIn.class);
        assertThat(session.isKnown(Long.MAX_VALUE)).isTrue();
        assertThat(session.mayBegin(100 * SECOND)).isFalse();
    }

    @Test
    void nothingIsPossibleAfterAFailure() {
        SaslSession wrongPassword = session(0);
        wrongPassword.begin("PLAIN", false, 0);
        wrongPassword.step("\0alice\0b".getBytes(UTF_8), 0);
        SaslSession wrongMechanism = session(0);
        assertThat(wrongMechanism.begin("SCRAM-SHA-512", false, 0)).isFalse();

        for (SaslSession session : List.of(wrongPassword, wrongMechanism)) {
            assertThat(session.isKnown(0)).isFalse();
            assertThat(session.isRunning()).isFalse();
            assertThat(session.isUnknown()).isFalse();
            assertThat(session.mayBegin(10 * SECOND)).isFalse();
        }
    }

    /** A login holds for ten seconds. Repeated logins must be a second apart. */
    @Test
    void aSessionEndsUnlessTheClientLogsInAgain() {
        SaslSession session = session(10_000);
        session.begin("PLAIN", false, 0);
        session.step(ALICE, SECOND);
        assertThat(session.isKnown(11 * SECOND - 1)).isTrue();
        assertThat(session.isKnown(11 * SECOND)).isFalse();

        assertThat(session.mayBegin(12 * SECOND)).isTrue();
        session.begin("PLAIN", false, 12 * SECOND);
        session.step(ALICE, 12 * SECOND);
        assertThat(session.isKnown(21 * SECOND)).isTrue();
        assertThat(session.mayBegin(13 * SECOND - 1)).isFalse();
        assertThat(session.mayBegin(13 * SECOND)).isTrue();
    }

    /** Kafka refuses the login, since this time does not fit into a count of nanoseconds. */
    @Test
    void theLongestSessionDoesNotEndByAnOverflow() {
        SaslSession session = session(Long.MAX_VALUE);
        session.begin("PLAIN", false, SECOND);
        session.step(ALICE, SECOND);

        assertThat(session.isKnown(SECOND)).isTrue();
        assertThat(session.isKnown(1_000_000_000 * SECOND)).isTrue();
    }

    @Test
    void aConnectionKeepsItsUserAndMechanism() {
        SaslSession otherUser = session(10_000);
        otherUser.begin("PLAIN", false, 0);
        otherUser.step(ALICE, 0);
        otherUser.begin("PLAIN", false, SECOND);
        assertThat(otherUser.step(BOB, SECOND)).isInstanceOf(Step.Refused.class);
        assertThat(otherUser.isKnown(SECOND)).isFalse();

        SaslSession otherMechanism = session(10_000);
        otherMechanism.begin("PLAIN", false, 0);
        otherMechanism.step(ALICE, 0);
        assertThat(otherMechanism.begin("SCRAM-SHA-256", false, SECOND)).isFalse();
    }

    /** @param maxSessionMs the time after which a client must log in again; 0 for never */
    private static SaslSession session(long maxSessionMs) {
        Map<String, String> users = Map.of("alice", "a", "bob", "b");
        SaslSettings settings = new SaslSettings(
                List.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_256),
                users,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                1000,
                Map.of(SaslMechanism.PLAIN, maxSessionMs),
                0,
                Set.of());
        return new SaslSession(settings, mechanism -> new PlainServer(users));
    }
}
