package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla topics --create} leaves the check of Ottla's own keys to the broker. */
class OwnTopicKeysTest {
    @Test
    void aTopicIsCreatedWithKnownKeysOnly(@TempDir Path folder) throws Exception {
        try (Target broker = TargetKind.OTTLA.create(TargetSettings.in(folder))) {
            broker.start();
            String topic = "topics --topic jobs --bootstrap-server " + broker.bootstrap();

            ToolResult misspelt = HttpAddressTest.ottla(topic + " --create --config ottla.delay=5");
            assertThat(misspelt.text()).contains("Unknown topic config name: ottla.delay");
            assertThat(misspelt.exitCode()).isEqualTo(1);

            ToolResult created = HttpAddressTest.ottla(topic + " --create --config ottla.delivery.delay.ms=5"
                    + " --config retention.ms=420000 --config=ottla.deletion.protection.enabled=true");
            assertThat(created.text()).contains("Created topic jobs");
            assertThat(HttpAddressTest.ottla(topic + " --describe").text())
                    .contains(
                            "ottla.delivery.delay.ms=5",
                            "retention.ms=420000",
                            "ottla.deletion.protection.enabled=true");
        }
    }
}
