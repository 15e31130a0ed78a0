package io.ottla.tools.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.TestRegistry;
import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.read.Printed;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that no form of input puts plain bytes into a topic with a schema. */
class SubjectCheckTest {
    private final TestRegistry core = new TestRegistry();

    @AutoClose
    private final FakeRegistry server = new FakeRegistry().backedBy(core);

    private final LazyRegistry registry = new LazyRegistry(Optional.of(server.url()), Map.of(), () -> core.parser);
    private final FakeLogs topic = new FakeLogs(1);

    /** The default registry has a fixed port, so the test takes an address of the loopback network for itself. */
    private static FakeRegistry onDefaultPortOf(String host) {
        try {
            return new FakeRegistry(new InetSocketAddress(host, 8081));
        } catch (IllegalStateException taken) {
            return Assumptions.abort("port 8081 of " + host + " is not free");
        }
    }

    @Test
    void theRegistryOnTheBrokersHostCountsToo() {
        String host = "127.0.81.1";
        core.register("t-value", "id");
        try (FakeRegistry usual = onDefaultPortOf(host)) {
            usual.backedBy(core);
            var unnamed = new LazyRegistry(Optional.empty(), Map.of("bootstrap.servers", host + ":9092"));

            assertThatThrownBy(() -> Written.into(topic, unnamed, "text")).hasMessageContaining("'t-value'");
        }
    }

    @Test
    void aTombstoneNeedsTheSchemaOfItsKey() {
        core.register("t-key", "id");

        assertThatThrownBy(() -> Written.into(topic, registry, "17", "--tombstones"))
                .hasMessageContainingAll("'t-key'", "--encode");
    }

    @Test
    void aWholeInputNeedsTheSchemaOrAnOption() {
        core.register("t-value", "id");

        assertThatThrownBy(() -> Written.into(topic, registry, "text", "--whole"))
                .hasMessageContaining("'t-value'");
        assertThat(Written.into(topic, registry, "text", "--whole", "--plain")).isEmpty();
        assertThat(Written.into(topic, registry, "\0\0\0\0\1id", "--whole")).isEmpty();
    }

    @Test
    void copiedTextNeedsAnOption() {
        core.register("t-value", "id");
        topic.add(0, 0, null, "text");
        byte[] lines = Printed.by(topic, null, "--json").output();

        assertThatThrownBy(() -> Written.into(topic, registry, lines)).hasMessageContainingAll("'t-value'", "--force");
        assertThat(Written.into(topic, registry, lines, "--force")).hasSize(1);
    }

    @Test
    void aNamedRegistryThatFailsStopsTheFirstTextOfATopic() {
        server.require("Basic other");

        assertThatThrownBy(() -> Written.into(topic, registry, "a\tb", "--keys"))
                .hasMessageContaining("needs a login");
        topic.add(0, 0, "plain", "plain");
        assertThat(Written.into(topic, registry, "a\tb", "--keys")).isEmpty();
    }

    @Test
    void aRegistryOnTheBrokersHostThatNeedsALoginCountsToo() {
        String host = "127.0.81.2";
        try (FakeRegistry usual = onDefaultPortOf(host)) {
            usual.require("Basic other");
            var unnamed = new LazyRegistry(Optional.empty(), Map.of("bootstrap.servers", host + ":9092"));

            assertThatThrownBy(() -> Written.into(topic, unnamed, "text")).hasMessageContaining("needs a login");
        }
    }
}
