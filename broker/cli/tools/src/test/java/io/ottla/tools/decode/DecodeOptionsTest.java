package io.ottla.tools.decode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DecodeOptionsTest {
    @Test
    void aTopicMayHaveTheNameOfAnOption() {
        DecodeOptions options = DecodeOptions.of(List.of("--topic", "--decode", "--decode", "--schema-registry=r"));

        assertThat(options.registry()).contains("r");
        assertThat(options.ofKafka()).containsExactly("--formatter", JsonLines.class.getName(), "--topic", "--decode");
    }
}
