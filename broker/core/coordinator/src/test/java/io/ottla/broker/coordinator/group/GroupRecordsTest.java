package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Tests the decoding of records from a newer broker. */
class GroupRecordsTest {
    @Test
    void aValueOfAnUnknownVersionIsRefused() {
        // A committed offset has the type 1. All other fields are empty or 0.
        ByteBuffer key = ByteBuffer.allocate(10).putShort(0, (short) 1);
        ByteBuffer value = ByteBuffer.allocate(20);
        assertThat(GroupRecords.read(key, value)).isPresent();

        value.putShort(0, (short) 99);

        assertThatThrownBy(() -> GroupRecords.read(key, value))
                .isInstanceOf(MalformedMessage.class)
                .hasMessageContaining("version 99");
    }
}
