package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stored Protobuf schema whose names protoc refuses stays in use. */
class StoredNamesTest {
    private static final String FILE = "syntax = 'proto3'; message M { B b = 1; bool foo_bar = 2; bool %s = 3; }"
            + " enum A { UNKNOWN = 0; } enum B { %s = 0; PAID = 1; }";

    @Test
    void itKeepsItsIdAndItsNextVersionMendsTheNames() throws Exception {
        RealRegistry registry = new RealRegistry("PROTOBUF");
        String stored = FILE.formatted("fooBar", "UNKNOWN");
        registry.setLevel("FULL_TRANSITIVE");
        registry.store(1, stored);

        assertThat(registry.parsed(1).toJson(ByteBuffer.wrap(new byte[] {0, 8, 1})))
                .isEqualTo("{\"b\":\"PAID\"}");
        assertThat(registry.verdictOn(stored)).isEqualTo("id 1");
        assertThat(registry.verdictOn(stored + " message N {}")).startsWith("42201");
        assertThat(registry.verdictOn(FILE.formatted("other", "B_UNKNOWN"))).isEqualTo("id 2");
    }

    /** A build checks each of its schemas, also those that have not changed. */
    @Test
    void itStillPassesTheCheckOfCompatibility() throws Exception {
        RealRegistry registry = new RealRegistry("PROTOBUF");
        String stored = FILE.formatted("fooBar", "UNKNOWN");
        registry.store(1, stored);

        for (String target : List.of("/compatibility/subjects/s/versions", "/compatibility/subjects/s/versions/1")) {
            assertThat(registry.post(target, stored)).containsEntry("is_compatible", true);
            assertThat(registry.post(target, stored + " message N {}").toString())
                    .contains("42201");
        }
    }
}
