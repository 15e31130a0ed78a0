package io.ottla.compat.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ottla demo --queue} passes all of its checks. */
@Tag("long")
class QueueDemoTest {
    @Test
    void allChecksHoldOnTheDemosOwnBroker() {
        ToolResult result = DemoTest.demo("--queue");

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(result.text())
                .contains(
                        "after a pause",
                        "is killed while it packs",
                        "order-4 is paid (attempt 3)",
                        "ok      the hopeless order",
                        "ok      the steps of each order came in sequence")
                .doesNotContain("BROKEN");
    }
}
