package io.ottla.broker.text.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownOptionsTest {
    private static final Option<Boolean> FOLLOW = Option.flag("--follow", "").orShort("-f");
    private static final Option<String> KEY = Option.text("--key", "KEY", "");
    private static final Option<List<String>> FIND =
            Option.text("--find", "TEXT", "").repeated();

    private static Arguments parse(String line) {
        return KnownOptions.parse(List.of(FOLLOW, KEY, FIND), List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({"-f, true", "--follow, true", "--follow --follow=false, false", "--key -f, false", "--topic -f, false"})
    void aFlagCountsUnlessItIsTurnedOffOrIsAValue(String line, boolean isGiven) {
        assertThat(parse(line).has(FOLLOW)).isEqualTo(isGiven);
    }

    @Test
    void theLastValueCountsUnlessTheOptionIsRepeated() {
        Arguments parsed = parse("--key a --find x --key=b=c --find=y");

        assertThat(parsed.value(KEY)).contains("b=c");
        assertThat(parsed.all(FIND)).containsExactly("x", "y");
    }

    @Test
    void otherArgumentsKeepTheirOrder() {
        assertThat(parse("a --key k --other=1 --group --key -- -b").unmatched())
                .containsExactly("a", "--other=1", "--group", "--key", "--", "-b");
    }

    @ParameterizedTest
    @CsvSource({"--key, --key needs a value", "--find=, --find needs a value", "-f=3, --follow takes no value"})
    void aMissingOrNeedlessValueIsRefused(String line, String message) {
        assertThatThrownBy(() -> parse(line))
                .isInstanceOf(WrongUseException.class)
                .hasMessage(message);
    }
}
