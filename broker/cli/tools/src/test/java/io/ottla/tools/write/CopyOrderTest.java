package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.placement.KeyOrder;
import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.read.Printed;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a command fails if a copy may end with a key's old value. */
class CopyOrderTest {
    private static final String WARNING = "may end with an old value";

    @AutoClose
    private final FakeRegistry server = new FakeRegistry();

    private final LazyRegistry registry = new LazyRegistry(Optional.of(server.url()), Map.of());
    private final FakeLogs source = new FakeLogs(2);

    @Test
    void equalTimestampsLeaveTheOrderOfTwoPartitionsOpen() {
        source.add(1, 1_000, "a", "old");
        source.add(0, 1_000, "a", "new");

        assertThat(Printed.by(source, null, "--keys").warnings()).anyMatch(text -> text.contains(WARNING));
        byte[] lines = Printed.by(source, null, "--json").output();
        assertThatThrownBy(() -> Written.into(new FakeLogs(6), registry, lines)).hasMessageContaining(WARNING);
        assertThat(Written.into(new FakeLogs(6), registry, lines, "--force")).anyMatch(text -> text.contains(WARNING));
    }

    @Test
    void aTimestampInTheFutureHoldsBackItsPartition() {
        source.add(0, 9_000, "b", "of a wrong clock");
        source.add(0, 1_000, "a", "old");
        source.add(1, 2_000, "a", "new");

        assertThat(Printed.by(source, null, "--keys").warnings()).anyMatch(text -> text.contains(WARNING));
    }

    @Test
    void tombstonesOfOneTimeCauseNoWarning() {
        source.add(0, 1_000, "a", null);
        source.add(1, 1_000, "a", null);

        assertThat(Printed.by(source, null, "--keys").warnings()).noneMatch(text -> text.contains(WARNING));
    }

    @Test
    void aLateRecordIsNoticedAmongManyKeys() {
        KeyOrder order = new KeyOrder(256 << 20);
        long[] keys = new Random(1).longs(300_000).toArray();

        assertThat(LongStream.of(keys).filter(key -> order.isLate(key, 0, 0, 2_000, false)))
                .isEmpty();
        assertThat(LongStream.of(keys).allMatch(key -> order.isLate(key, 1, 0, 1_000, false)))
                .isTrue();
    }

    @Test
    void noKeyIsForgottenWhenTheHeapIsTooSmall() {
        KeyOrder order = new KeyOrder(1 << 20);
        long[] keys = new Random(1).longs(50_000).toArray();

        assertThat(LongStream.of(keys).filter(key -> order.isLate(key, 0, 0, 2_000, false)))
                .isEmpty();
        assertThat(LongStream.of(keys).allMatch(key -> order.isLate(key, 1, 0, 1_000, false)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void aFileWithTheNewestRecordFirstIsRefused(int partitionCount) {
        source.add(0, 1_000, "a", "old");
        source.add(0, 1_000, "a", "new");
        List<String> lines = new String(Printed.by(source, null, "--json").output(), UTF_8)
                .lines()
                .toList();

        assertThat(Written.into(new FakeLogs(partitionCount), registry, String.join("\n", lines)))
                .noneMatch(text -> text.contains(WARNING));
        assertThatThrownBy(
                        () -> Written.into(new FakeLogs(partitionCount), registry, String.join("\n", lines.reversed())))
                .hasMessageContaining(WARNING);
    }
}
