package io.ottla.broker.status.hot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampledKeyTest {
    @ParameterizedTest
    @CsvSource({
        "4dc3bc, \"Mü\"",
        "1b5b324a0a, \"\\x{1b}[2J\\x{a}\"",
        "e280aec29b, \"\\x{202e}\\x{9b}\"",
        "225c, \"\\\"\\\\\"",
        "0000002a, 0x0000002a",
        "4dc3, 0x4dc3"
    })
    void aKeyIsSafeToPrint(String hexadecimal, String text) {
        assertThat(key(HexFormat.of().parseHex(hexadecimal)).text()).isEqualTo(text);
    }

    @Test
    void longKeysAreCutButToldApart() {
        String head = "€".repeat(1_000);
        SampledKey first = key((head + "1").getBytes(UTF_8));
        assertThat(first).isEqualTo(key((head + "1").getBytes(UTF_8))).isNotEqualTo(key((head + "2").getBytes(UTF_8)));
        assertThat(first.text()).isEqualTo("\"" + "€".repeat(42) + "\"... (3001 bytes)");
    }

    private static SampledKey key(byte[] bytes) {
        return SampledKey.of(ByteBuffer.wrap(bytes), bytes.length);
    }
}
