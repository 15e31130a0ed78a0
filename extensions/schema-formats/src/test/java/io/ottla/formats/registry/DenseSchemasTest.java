package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.image.Reference;
import io.ottla.registry.payload.PayloadCheck;
import io.ottla.testkit.Guarantee;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Parsed schemas count against the heap. Here it is 16 MiB, of which a new schema may take 2 and a stored one 12. */
@Tag("full")
@Guarantee("schema-size")
class DenseSchemasTest {
    private static final long HEAP_BYTES = 16 << 20;

    private final RealRegistry registry = new RealRegistry("PROTOBUF", HEAP_BYTES);

    @ParameterizedTest
    @EnumSource
    void aDenseSchemaIsRefused(Dense shape) throws Exception {
        RealRegistry ofType = new RealRegistry(shape.type, HEAP_BYTES);

        assertThat(ofType.verdictOn(shape.text(12_000))).startsWith("42209").contains("2097152 bytes of heap");
        assertThat(ofType.verdictOn(shape.text(50))).isEqualTo("id 1");
    }

    @Test
    void aDescriptorIsCountedBeforeItIsDecoded() throws Exception {
        // Each two bytes are an empty message. Once decoded, they would be refused for their lack of a name.
        byte[] descriptor = HexFormat.of().parseHex("2200".repeat(100_000));

        assertThat(registry.verdictOn(Base64.getEncoder().encodeToString(descriptor)))
                .startsWith("42209");
    }

    @Test
    void importsCountTogether() throws Exception {
        Reference[] files = storeFiles();

        assertThat(registry.verdictOn(importing(files[0]), files[0])).startsWith("id ");
        assertThat(registry.verdictOn(importing(files), files)).startsWith("42209");
    }

    @Test
    void aStoredVersionThatWouldBeRefusedStaysInUse() throws Exception {
        Reference[] files = storeFiles();
        registry.store(1, importing(files), files);

        assertThat(registry.parsed(1).toJson(ByteBuffer.wrap(new byte[] {0, 8, 1})))
                .isEqualTo("{\"a\":true}");
        assertThat(registry.verdictOn(importing(files), files)).isEqualTo("id 1");
        assertThat(registry.post("/compatibility/subjects/s/versions", importing(files), files))
                .containsEntry("is_compatible", true);
        assertThat(registry.verdictOn(importing(files) + "message B {}", files)).startsWith("42209");
        assertThat(registry.verdictOn(importing(files[0]), files[0])).startsWith("id ");
    }

    @Test
    void aStoredVersionThatTheHeapCannotHoldIsNotParsed() throws Exception {
        registry.store(1, Dense.MAPS.text(3_000));

        assertThatThrownBy(() -> registry.parsed(1))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining("Raise OTTLA_HEAP");
    }

    @Test
    void aSchemaStillDecodesAfterOthersHaveTakenItsPlace() throws Exception {
        registry.store(1, Dense.MAPS.text(150));
        registry.store(2, Dense.MAPS.text(151));
        ParsedSchema first = registry.parsed(1);
        ParsedSchema second = registry.parsed(2);

        assertThat(first.toJson(ByteBuffer.wrap(new byte[1]))).isEqualTo("{}");
        assertThat(second.compareWith(first, Direction.BACKWARD, Effort.ofRequest()))
                .isEmpty();
    }

    /** With a parse for each record, this takes minutes. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aBatchMayAlternateBetweenVersionsThatEvictEachOther() throws Exception {
        registry.store(1, Dense.MAPS.text(150));
        registry.store(2, Dense.MAPS.text(151));
        PayloadCheck batch = registry.validation();

        for (int index = 0; index < 100_000; index++) {
            assertThat(batch.check(emptyMessage(1 + index % 2), null)).isEmpty();
        }
    }

    @Test
    void aBatchMayNotNameMoreVersionsThanTheHeapHolds() throws Exception {
        int versions = 12;
        for (int id = 1; id <= versions; id++) {
            registry.store(id, Dense.MAPS.text(150 + id));
        }
        PayloadCheck batch = registry.validation();

        assertThat(IntStream.rangeClosed(1, versions).mapToObj(id -> batch.check(emptyMessage(id), null)))
                .startsWith(Optional.empty())
                .last(InstanceOfAssertFactories.OPTIONAL)
                .get()
                .asString()
                .contains("Send the records of each version in batches of their own");
        assertThat(registry.validation().check(emptyMessage(versions), null)).isEmpty();
    }

    private static ByteBuffer emptyMessage(int id) {
        return ByteBuffer.allocate(6).putInt(1, id);
    }

    @Test
    void aFixedTypeThatNoArrayHoldsIsInvalid() throws Exception {
        RealRegistry avro = new RealRegistry("AVRO");

        assertThat(avro.verdictOn("{'type':'fixed','name':'F','size':2147483647}"))
                .startsWith("42201")
                .endsWith("from 0 to 2147483639");
        assertThat(avro.verdictOn("{'type':'fixed','name':'F','size':2147483639}"))
                .isEqualTo("id 1");
    }

    private Reference[] storeFiles() throws Exception {
        Reference[] files = new Reference[4];
        for (int index = 0; index < files.length; index++) {
            String name = "f" + index;
            registry.store(name, 1, 10 + index, Dense.MAPS.text(140) + "package " + name + ";");
            files[index] = new Reference(name, name, 1);
        }
        return files;
    }

    private static String importing(Reference... files) {
        return Stream.of(files)
                .map(file -> "import '" + file.name() + "';")
                .collect(Collectors.joining("", "syntax = 'proto3';", "message A { bool a = 1; }"));
    }
}
