package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.registry.TestRegistry;
import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.read.Printed;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests copies to a cluster whose registry has other ids. At the source, the id 1 is the schema "price". */
class SchemaCopyTest {
    private final TestRegistry ofSource = new TestRegistry();
    private final TestRegistry ofTarget = new TestRegistry();

    @AutoClose
    private final FakeRegistry sourceServer = new FakeRegistry().backedBy(ofSource);

    @AutoClose
    private final FakeRegistry targetServer = new FakeRegistry().backedBy(ofTarget);

    private final FakeLogs source = new FakeLogs(6);
    private final FakeLogs target = new FakeLogs(6);

    @BeforeEach
    void register() {
        ofSource.register("t-value", "price");
    }

    private String lines(String... options) {
        var registry = new LazyRegistry(Optional.of(sourceServer.url()), Map.of(), () -> ofSource.parser);
        boolean isRaw = List.of(options).contains("--raw");
        return new String(Printed.by(source, isRaw ? null : registry, "--json").output(), UTF_8);
    }

    private List<String> write(String lines, String... options) {
        var registry = new LazyRegistry(Optional.of(targetServer.url()), Map.of(), () -> ofTarget.parser);
        Written.into(target, registry, lines, options);
        return values();
    }

    private List<String> values() {
        return target.records().stream()
                .map(record -> Written.textOf(record.value()))
                .toList();
    }

    @Test
    void aRecordGetsTheIdThatItsSchemaHasAtTheTarget() {
        ofTarget.register("other-value", "count");
        ofTarget.register("t-value", "price");
        source.add(0, 1, null, "\0\0\0\0\1price  ");

        assertThat(write(lines())).containsExactly("\0\0\0\0\2price  ");
    }

    @Test
    void theTopicsSubjectCountsBeforeAnotherSchemaThatReadsTheSame() {
        ofTarget.register("other-value", "price refund?");
        ofTarget.register("t-value", "price");
        source.add(0, 1, null, "\0\0\0\0\1price");

        assertThat(write(lines())).containsExactly("\0\0\0\0\2price");
    }

    @Test
    void theCopyStopsBeforeTheFirstRecordThatTheTargetWouldReadOtherwise() {
        ofTarget.register("t-value", "price count");
        source.add(0, 1, null, "\0\0\0\0\1price count");
        source.add(0, 2, null, "\0\0\0\0\1price");

        assertThatThrownBy(() -> write(lines())).hasMessageContainingAll("line 2", "schemas register t-value");
        assertThat(values()).hasSize(1);
    }

    @Test
    void aTargetWhoseRegistryCannotBeAskedNeedsAnOption() {
        source.add(0, 1, null, "\0\0\0\0\1price");
        targetServer.require("Basic other");

        assertThatThrownBy(() -> write(lines())).hasMessageContainingAll("needs a login", "--force");
        assertThat(write(lines(), "--force")).containsExactly("\0\0\0\0\1price");
    }

    @Test
    void anIdThatWasReadWithoutItsSchemaNeedsAnOption() {
        ofTarget.register("other-value", "price count?");
        source.add(0, 1, null, "\0\0\0\0\1price");

        assertThatThrownBy(() -> write(lines("--raw"))).hasMessageContainingAll("id 1", "--force");
        assertThat(write(lines("--raw"), "--force")).hasSize(1);
    }

    @Test
    void binaryNumbersAreNoIds() {
        ofTarget.register("other-value", "price");
        source.add(0, 1, null, "\0\0\0\0\0\0\0\7");

        assertThat(write(lines("--raw"))).containsExactly("\0\0\0\0\0\0\0\7");
    }

    @Test
    void aKeyWithAnotherIdGoesToThePartitionOfItsNewBytes() {
        ofTarget.register("other-value", "count");
        ofTarget.register("t-key", "price");
        for (int number = 0; number < 20; number++) {
            String key = "\0\0\0\0\1price k" + number;
            source.add(Partitioner.MURMUR2.partitionOf(key.getBytes(UTF_8), 6), number, key, "v");
        }

        write(lines());

        assertThat(target.records()).hasSize(20).allSatisfy(record -> {
            assertThat(Written.textOf(record.key())).startsWith("\0\0\0\0\2");
            assertThat(record.partition()).isEqualTo(Partitioner.MURMUR2.partitionOf(record.key(), 6));
        });
    }

    @Test
    void copiedJsonWithoutASchemaIsEncodedOrRefused() {
        ofTarget.register("t-value", "price");
        source.add(0, 1, null, "{\"fields\":[\"price\"]}");

        assertThatThrownBy(() -> write(lines())).hasMessageContainingAll("'t-value'", "--encode");
        assertThat(write(lines(), "--encode")).containsExactly("\0\0\0\0\1price");
    }

    @Test
    void theTopicsRecordsShowASchemaThatTheRegistryDoesNotTell() {
        target.add(0, 1, null, "\0\0\0\0\1price");

        assertThatThrownBy(() -> write("{\"price\":1}")).hasMessageContainingAll("newest", "--encode");
        assertThat(write("text", "--plain")).hasSize(2);
    }
}
