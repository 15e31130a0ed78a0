package io.ottla.tools.decode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DecodedTest {
    /** The console's tests have the same number, in {@code script.mjs}. */
    private static final long CHECKSUM = 767036219L;

    @Test
    void theChecksumIgnoresOnlyBlanksAndEscapes() {
        assertThat(Decoded.checksumOf("{\"a\":[9007199254740993,-2],\"b\":\"<ä \\n\"}"))
                .isEqualTo(CHECKSUM);
        assertThat(Decoded.checksumOf("{ \"a\": [9007199254740993,\n -2], \"b\": \"\\u003cä \\u000a\" }"))
                .isEqualTo(CHECKSUM);
        assertThat(Decoded.checksumOf("{\"a\":[9007199254740993,-2],\"b\":\"<ä\\n\"}"))
                .isNotEqualTo(CHECKSUM);
    }
}
