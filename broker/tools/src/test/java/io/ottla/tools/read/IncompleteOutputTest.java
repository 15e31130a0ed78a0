package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests that {@code ottla read} says so when its output may lack records. */
class IncompleteOutputTest {
    private static final long START_MS = 1_700_000_000_000L;

    private final FakeLogs logs = new FakeLogs(1);

    @Test
    void anOpenTransactionIsNamed() {
        logs.add(0, START_MS, null, "committed");
        Map<TopicPartition, Long> highWatermarks = Map.of(new TopicPartition("t", 0), 1_000L);

        Printed last = Printed.by(logs, null, highWatermarks, "--last", "3", "--count", "1");

        assertThat(new String(last.output(), UTF_8)).isEqualTo("committed\n");
        assertThat(last.warnings()).singleElement().asString().contains("offsets 1 to 999 of t-0", "--uncommitted");
        assertThat(Printed.by(logs, null, highWatermarks, "--offset", "0-0").warnings())
                .isEmpty();
    }

    @Test
    void aSearchForOlderRecordsThatEndsEarlyIsNamed() {
        for (int index = 0; index < 100_000; index++) {
            logs.add(0, START_MS + 1, null, "new");
        }
        logs.add(0, START_MS - 1, null, "old");

        assertThat(Printed.by(logs, null, "--until", "" + START_MS).warnings())
                .singleElement()
                .asString()
                .contains("too new for --until");
    }

    @Test
    void aMisspeltAlternativeIsNamed() {
        logs.add(0, START_MS, null, "{\"n\":1}").headers().add("h", "x".getBytes(UTF_8));

        Printed found = Printed.by(logs, null, "--where", "value.m = 1 or header.h = x");

        assertThat(found.output()).isNotEmpty();
        assertThat(found.warnings()).singleElement().asString().contains("(value.m)");
    }

    @Test
    void valuesThatAConditionCannotReadAreCounted() {
        logs.add(0, START_MS, null, "{\"n\":1}");
        logs.add(0, START_MS, null, "{\"n\":1,\"name\":\"K\u00e4se in Latin-1\"}");

        assertThat(Printed.by(logs, null, "--where", "value.n = 1").warnings())
                .singleElement()
                .asString()
                .contains("not UTF-8");
    }
}
