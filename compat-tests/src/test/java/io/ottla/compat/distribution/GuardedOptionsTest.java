package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guards of the short forms run before Kafka's tools, but only for the tools' short names. */
class GuardedOptionsTest {
    private Target broker;

    @Test
    void onlyTheShortNamesAreGuarded(@TempDir Path folder) throws Exception {
        try (Target started = TargetKind.OTTLA.create(TargetSettings.in(folder))) {
            broker = started;
            broker.start();
            run(0, "topics create orders.eu orders-eu");

            run(0, "topics --delete --topic orders.eu");
            run(0, "topics --delete --topic=orders.eu --if-exists");
            assertThat(run(0, "topics list")).contains("orders-eu").doesNotContain("orders.eu");

            String alter = " --alter --topic orders-eu --add-config retention.ms=";
            assertThat(run(1, "configs" + alter + "168")).contains("may delete records; this needs --force");
            assertThat(run(0, "configs" + alter + "168 --force")).contains("Completed updating");
            run(0, "kafka-configs" + alter + "24");

            String reset = " --reset-offsets --group billing --to-latest --execute --topic ";
            assertThat(run(1, "groups" + reset + "missing")).contains("Error: ");
            run(0, "groups" + reset + "orders-eu");
        }
    }

    private String run(int exitCode, String line) throws Exception {
        ToolResult result = HttpAddressTest.ottla(line + " --bootstrap-server " + broker.bootstrap());
        assertThat(result.exitCode()).as(result.errors()).isEqualTo(exitCode);
        return result.text() + result.errors();
    }
}
