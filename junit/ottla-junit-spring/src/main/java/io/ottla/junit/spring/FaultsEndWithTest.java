package io.ottla.junit.spring;

import io.ottla.broker.testing.OttlaControl;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Removes the faults after each test, since the context may serve more tests. A fault without a hit fails the test. */
final class FaultsEndWithTest implements TestExecutionListener {
    static final String CONTROL_BEAN = "ottlaControl";

    @Override
    public void afterTestExecution(TestContext test) {
        if (test.hasApplicationContext() && test.getApplicationContext().containsBean(CONTROL_BEAN)) {
            test.getApplicationContext()
                    .getBean(CONTROL_BEAN, OttlaControl.class)
                    .endFaults();
        }
    }
}
