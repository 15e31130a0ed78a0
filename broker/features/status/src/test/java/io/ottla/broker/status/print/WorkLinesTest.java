package io.ottla.broker.status.print;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.rule.Facts;
import io.ottla.broker.status.rule.Status;
import org.junit.jupiter.api.Test;

class WorkLinesTest {
    @Test
    void theSlowestPaceIsNamedAndIsNoProblem() {
        Facts facts = new Facts()
                .says(1, Sign.ofBroker(Sign.Type.WORK_PACED, 90 << 20, "/a"))
                .says(3, Sign.ofBroker(Sign.Type.WORK_PACED, 21 << 20, "/b"));

        assertThat(WorkLines.of(facts.state()))
                .singleElement()
                .asString()
                .endsWith("broker 3: work in /b and 1 more is slowed to 21 MiB/s, so that producers wait less");
        assertThat(Status.of(facts.state()).findings()).isEmpty();
    }
}
