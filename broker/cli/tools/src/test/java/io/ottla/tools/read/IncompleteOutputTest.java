package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests that {@code ottla read} prints all matching records, or else says so and fails. */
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
        assertThat(last.hasFailed()).isTrue();
        assertThat(Printed.by(logs, null, highWatermarks, "--stop-early").hasFailed())
                .isFalse();
        assertThat(Printed.by(logs, null, highWatermarks, "--offset", "0-0").warnings())
                .isEmpty();
    }

    @Test
    void anOldRecordBehindManyNewerOnesIsFound() {
        logs.add(0, START_MS - 1, null, "first");
        for (int index = 0; index < 100_000; index++) {
            logs.add(0, START_MS + 1, null, "new");
        }
        logs.add(0, START_MS - 1, null, "old");
        String until = "--until=" + START_MS;

        assertThat(Printed.by(logs, null, until).output()).asString(UTF_8).isEqualTo("first\nold\n");
        assertThat(Printed.by(logs, null, until, "--last=1").output())
                .asString(UTF_8)
                .isEqualTo("old\n");
        assertThat(Printed.by(logs, null, until, "--stop-early").output())
                .asString(UTF_8)
                .isEqualTo("first\n");
    }

    @Test
    void theReadWaitsForAShortTransaction() {
        logs.add(0, START_MS, null, "first");
        logs.afterNextEnds(() -> logs.add(0, START_MS, null, "behind the transaction"));

        Printed all = Printed.by(logs, null, Map.of(new TopicPartition("t", 0), 2L));

        assertThat(all.output()).asString(UTF_8).hasLineCount(2);
        assertThat(all.hasFailed()).isFalse();
    }

    @Test
    void recordsThatWereDeletedFailTheReadAtItsEnd() {
        for (String value : List.of("a", "b", "c")) {
            logs.add(0, START_MS, null, value);
        }
        logs.deleteAtFirstPoll(0, 2);

        Printed rest = Printed.by(logs, null);

        assertThat(rest.output()).asString(UTF_8).isEqualTo("c\n");
        assertThat(rest.hasFailed()).isTrue();
        assertThat(Printed.by(logs, null, "--offset=1").hasFailed()).isTrue();
        assertThat(Printed.by(logs, null, "--offset=0").hasFailed()).isFalse();
    }

    @Test
    void linesThatCannotHoldARecordFailTheReadAtItsEnd() {
        logs.add(0, START_MS, "a", null);
        logs.add(0, START_MS, "b", "v");

        Printed lines = Printed.by(logs, null, "--keys");

        assertThat(lines.output()).asString(UTF_8).hasLineCount(2);
        assertThat(lines.hasFailed()).isTrue();
        assertThat(Printed.by(logs, null, "--format={key}{value}").hasFailed()).isFalse();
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
        assertThat(Printed.by(logs, null, "--where", "value.n = 1").hasFailed()).isTrue();
    }
}
