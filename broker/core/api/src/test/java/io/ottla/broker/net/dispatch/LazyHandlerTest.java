package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.discovery.NoCoordinators;
import io.ottla.wire.api.ApiKey;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the stand-in for a handler that is made at its first request. */
class LazyHandlerTest {
    @Test
    void theFamilyIsMadeOnceAndNotForBeingListed() {
        AtomicInteger made = new AtomicInteger();
        HandlerTable table = new HandlerTable(LazyHandler.family(
                () -> {
                    made.incrementAndGet();
                    return List.of(NoCoordinators.handler());
                },
                ApiKey.FIND_COORDINATOR));
        ApiHandler<?, ?> standIn = table.find(ApiKey.FIND_COORDINATOR);

        assertThat(standIn.versions()).isEqualTo(ApiKey.FIND_COORDINATOR.versions());
        assertThat(made).hasValue(0);

        assertThat(standIn.quickFrameBytesMax()).isPositive();
        assertThat(standIn.answerToUnknownVersion()).isEmpty();
        assertThat(made).hasValue(1);
    }

    /** A default method that is not passed on would silently replace that of the handler. */
    @Test
    void allOtherMethodsArePassedOn() {
        assertThat(LazyHandler.class.getMethods())
                .filteredOn(Method::isDefault)
                .extracting(Method::getName)
                .containsExactlyInAnyOrder("versions", "pipeline");
    }
}
