package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RecordKeyTest {
    private static RecordKey of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return RecordKey.of(ByteBuffer.wrap(bytes), bytes.length);
    }

    @Test
    void longKeysDifferByTheirEnds() {
        String head = "x".repeat(100);

        assertThat(of(head + "a")).isEqualTo(of(head + "a")).isNotEqualTo(of(head + "b"));
    }

    @Test
    void aHugeKeyIsTheSameWithAndWithoutItsBytes() {
        assertThat(of("x".repeat(RecordKey.BYTES_MAX + 1))).isEqualTo(RecordKey.of(null, RecordKey.BYTES_MAX + 1));
    }

    @Test
    void theTextIsShortAndPrintable() {
        assertThat(of("Bestellung für 7").text()).isEqualTo("Bestellung für 7");
        assertThat(of("\u001b[2J").text()).isEqualTo("0x1b5b324a");
        assertThat(of("{\"id\":7}").text()).isEqualTo("{\"id\":7}");
        assertThat(of("x" + "ü".repeat(40)).text()).isEqualTo("x" + "ü".repeat(31) + "...");
    }
}
