package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.wire.api.ApiKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Spring injects the control, and ends its faults with each test. */
@Tag("full")
@SpringJUnitConfig
@DirtiesContext
@EmbeddedOttla
class ControlBeanTest {
    @Test
    void aFaultWithoutAHitFailsItsTest(@Autowired OttlaControl kafka, TestInfo test) {
        kafka.on(ApiKey.PRODUCE).loseAnswer();
        TestContextManager spring = new TestContextManager(getClass());
        assertThatThrownBy(() ->
                        spring.afterTestExecution(this, test.getTestMethod().orElseThrow(), null))
                .hasMessageContaining("no request has hit");
    }

    @Configuration
    static class NoBeans {}
}
