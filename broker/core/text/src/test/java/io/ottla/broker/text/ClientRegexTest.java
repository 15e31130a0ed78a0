package io.ottla.broker.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Tests that a client's regular expression cannot overflow the stack. */
class ClientRegexTest {
    /** An uncaught stack overflow could end the broker. */
    @Test
    void anExpressionThatNeedsTooMuchStackIsRefused() throws ClientRegex.Unusable {
        ClientRegex regex = ClientRegex.of("a?".repeat(1_400));
        assertThat(regex.matches("a")).isTrue();

        FutureTask<Boolean> match = new FutureTask<>(() -> regex.matches("a"));
        new Thread(null, match, "the smallest stack there is", 1).start();

        assertThatThrownBy(match::get).hasCauseInstanceOf(ClientRegex.Unusable.class);
    }
}
