package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.SchemaCheck;
import io.ottla.wire.batch.BatchRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which messages the console sends to a topic with a schema. */
class SchemaCheckTest {
    private static final String ENCODED = "\0\0\0\0Aid";

    private final FakeSchemas schemas = new FakeSchemas();

    @BeforeEach
    void register() {
        schemas.add("orders-value", 65, "id");
        schemas.add("keyed-key", 65, "id");
        schemas.catchUp().join();
    }

    private static ByteBuffer bytes(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void check(String topic, String key, String value) throws Refusal {
        new SchemaCheck(schemas.sight(), () -> 0)
                .check(topic, new BatchRecord(0, 0, bytes(key), bytes(value), List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"id\":1}", "", "\0\0\0\0Bid", "\0\0\0\0Aedited"})
    void aValueThatCannotBeDecodedIsRefused(String value) {
        assertThatThrownBy(() -> check("orders", null, value)).hasMessageContaining("orders-value", "plain bytes");
    }

    @Test
    void aPlainKeyIsRefusedOnlyIfKeysHaveASubject() throws Refusal {
        check("orders", "17", ENCODED);

        assertThatThrownBy(() -> check("keyed", "17", "text")).hasMessageContaining("keyed-key", "this key");
    }

    @Test
    void tombstonesAndTopicsWithoutASubjectNeedNoSchema() throws Refusal {
        check("orders", "17", null);
        check("keyed", null, "text");
        check("notes", "17", "text");
    }
}
