package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ForwardingResponderTest {

    /** Several methods of {@link Responder} do nothing by default, so the compiler accepts a missing one. */
    @Test
    void onlyTheMethodsWithAResponseAreLeftToItsImplementations() {
        assertThat(Arrays.stream(ForwardingResponder.class.getMethods())
                        .filter(method -> method.getDeclaringClass() == Responder.class)
                        .map(Method::getName))
                .containsExactlyInAnyOrder("send", "sendThrottled", "relay");
    }
}
