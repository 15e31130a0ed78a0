package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the log says about refused logins. */
class LoginOutcomesTest {
    private static final List<SaslMechanism> OFFERED =
            List.of(SaslMechanism.SCRAM_SHA_256, SaslMechanism.SCRAM_SHA_512);

    @Test
    void aRefusedMechanismIsNamedWithThoseThatTheListenerHas() {
        assertThat(LoginOutcomes.describe("PLAIN", OFFERED))
                .isEqualTo("it asked for PLAIN, but the listener has only SCRAM-SHA-256, SCRAM-SHA-512");
        assertThat(LoginOutcomes.describe("SCRAM-SHA-512", OFFERED)).contains("another mechanism in its first login");
    }

    @Test
    void textThatIsNoNameOfAMechanismStaysOutOfTheLog() {
        assertThat(LoginOutcomes.describe("PLAIN\nforged line", OFFERED))
                .startsWith("it asked for an unknown mechanism");
    }
}
