package io.ottla.broker.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSizeTest {
    @ParameterizedTest
    @CsvSource({"7, 7", "7B, 7", "2kB, 2000", "50MB, 50000000", "50 mb/s, 50000000", "1.5GiB, 1610612736"})
    void aSizeMayHaveAUnit(String text, long bytes) {
        assertThat(ByteSize.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0MB", "-1", "1.5", "1,5MB", "50M", "50Mb", "MB", "99999999TB"})
    void anUnclearSizeIsRefused(String text) {
        assertThatThrownBy(() -> ByteSize.parse(text)).hasMessageContaining("such as 500000, 50MB");
    }
}
