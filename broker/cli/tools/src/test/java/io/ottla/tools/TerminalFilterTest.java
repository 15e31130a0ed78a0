package io.ottla.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class TerminalFilterTest {
    @Test
    void controlCharactersAreReplacedAlsoIfTheirBytesArriveSingly() {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        PrintStream filtered = TerminalFilter.around(new PrintStream(shown, true, UTF_8));
        String text = "ä😀\t\33[2J\r\177" + Character.toString(0x9b) + Character.toString(0x202e) + "\n";

        filtered.print(text);
        for (byte single : text.getBytes(UTF_8)) {
            filtered.write(single);
        }
        filtered.write(0x9b);

        assertThat(shown.toString(UTF_8)).isEqualTo("ä😀\t?[2J????\n".repeat(2) + Character.toString(0xfffd));
    }
}
