package io.ottla.tools.read;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.ClientSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice for wrong arguments of {@code ottla read}. */
class MistakesTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2030-02-04T12:00+01:00[Europe/Berlin]");

    private static void check(String arguments) {
        Arguments options = ReadOptions.parse(List.of(arguments.split(" ", -1)));
        Selection.of(options, NOW);
        options.value(ReadOptions.FORMAT).ifPresent(text -> new Template(text, true, null, null, NOW.getZone()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            t --lasr 3                    | (did you mean --last?)
            t --bootstrap a:1             | (did you mean --bootstrap-server?)
            t -count 3                    | (did you mean --count?)
            t --colour                    | no option --colour; see
            t -n 3                        | --count N
            t -c3                         | --count N
            t -b a:1                      | --bootstrap-server
            t -K:                         | --keys
            --topic t                     | name the topic without an option
            t -f %k                       | write --format
            t --format json               | write --json
            t --offset -10                | write --last 10
            t --since 9:30 --until today  | 2030-02-04 00:00:00 +01:00; a date alone means the beginning
            """)
    void aMistakeGetsAdvice(String arguments, String advice) {
        assertThatThrownBy(() -> check(arguments))
                .isInstanceOf(WrongUseException.class)
                .hasMessageContaining(advice);
    }

    @Test
    void theSettingsOfKcatAreNamed(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("kcat.conf"), "security.protocol=SASL_SSL\nsasl.username=a\n");
        Arguments options = ReadOptions.parse(List.of("t", "--command-config", file.toString()));

        assertThatThrownBy(() -> ClientSettings.of(options)).hasMessageContaining("is a key of librdkafka");
    }
}
