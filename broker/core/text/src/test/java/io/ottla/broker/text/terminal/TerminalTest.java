package io.ottla.broker.text.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TerminalTest {
    private static final String RIGHT_TO_LEFT = Character.toString(0x202e);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private long nowMs;
    private int columns = 100;

    private ProgressBar bar(Terminal terminal) {
        return new ProgressBar(new PrintStream(printed, true, UTF_8), terminal, () -> columns, () -> nowMs);
    }

    @Test
    void aPipeGetsNoBarAndNoColour() {
        ProgressBar bar = bar(Terminal.NONE);
        bar.show(1, 2, () -> "half");
        bar.clear();

        assertThat(printed.size()).isZero();
        assertThat(Terminal.NONE.paint(Colour.RED, "a")).isEqualTo("a");
        assertThat(Terminal.COLOURED.paint(Colour.RED, "a")).isEqualTo("\u001b[31ma\u001b[0m");
    }

    @Test
    void theBarOverwritesItsLineAndErasesIt() {
        ProgressBar bar = bar(Terminal.PLAIN);
        bar.show(1, 2, () -> "half\n");
        bar.show(2, 3, () -> "too soon");
        nowMs += 100;
        bar.show(3, 2, () -> "all");
        bar.clear();

        assertThat(printed.toString(UTF_8))
                .isEqualTo("\r[##########----------]  50 %  half?" + "\r[####################] 100 %  all  " + "\r"
                        + " ".repeat(33) + "\r");
    }

    @Test
    void theBarFitsEveryWidthAlsoAfterAResize() {
        ProgressBar bar = bar(Terminal.PLAIN);
        for (columns = 70; columns > 0; columns--) {
            printed.reset();
            nowMs += 2_000;
            bar.show(1, 3, () -> "界".repeat(30));

            String line = printed.toString(UTF_8).substring(1).replace("界", "xx");
            assertThat(line.length()).isBetween(columns - 2, columns - 1);
        }
    }

    @Test
    void coloursSurroundSafeText() {
        Table table = new Table("A", "B");
        table.add(Optional.of(Colour.RED), List.of("界\33", 1));

        assertThat(table.lines(Terminal.COLOURED)).containsExactly("\33[1mA    B\33[0m", "\33[31m界?  1\33[0m");
        assertThat(Highlight.apply(List.of(Highlight.of(Colour.RED, "b.")), "ab\33c", Terminal.COLOURED))
                .isEqualTo("a\33[31mb?\33[0mc");
    }

    @Test
    void controlCharactersBecomeText() {
        String hostile = "a\u001b[2J\r\u007f\u009b" + RIGHT_TO_LEFT + "\t$1\\\n";

        assertThat(SafeText.line(hostile)).isEqualTo("a?[2J?????$1\\?");
        assertThat(SafeText.escaped(hostile)).isEqualTo("a\\u001b[2J\\u000d\\u007f\\u009b\\u202e\t$1\\\n");
    }
}
