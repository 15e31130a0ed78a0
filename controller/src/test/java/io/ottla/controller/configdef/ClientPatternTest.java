package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The pattern of a subscription means what it means to Java, within its limits. */
class ClientPatternTest {
    private static final String[] PIECES = String.join(
                    " ",
                    "a a b . - ^ $ | ( ( ) ) ) (?: (?i) (?i: (?= (?! (?<= (?> [ [^ ] ] && * + ? {1} {0,2} }",
                    "\\) \\[ \\\\ \\1 \\w \\p{L} \\x{61} \\Q)*\\E \\c) [ab] (a|b)")
            .split(" ");

    private static final List<String> TEXTS =
            List.of("", "a", "b", "A", "ab", "aa", "aab", ")", "(", "?", "=", ")*", "]");

    @Test
    void aPatternMatchesTheSameTextsAsInJava() {
        Random random = new Random(1);
        for (int round = 0; round < 10_000; round++) {
            String text = random.ints(1 + random.nextInt(6), 0, PIECES.length)
                    .mapToObj(index -> PIECES[index])
                    .collect(Collectors.joining());

            assertThat(ClientPattern.compile(text).map(ClientPatternTest::matched))
                    .as(text)
                    .isEqualTo(inJava(text).map(ClientPatternTest::matched));
        }
    }

    private static Optional<Pattern> inJava(String text) {
        try {
            return Optional.of(Pattern.compile(text));
        } catch (PatternSyntaxException wrong) {
            return Optional.empty();
        }
    }

    private static List<String> matched(Pattern pattern) {
        return TEXTS.stream().filter(pattern.asMatchPredicate()).toList();
    }

    @Test
    void aPatternPastALimitIsRefused() {
        ClientMetricsCheck.check("s", Map.of("match", "client_id=" + "a".repeat(4_096)));

        for (String pattern : List.of("a".repeat(4_097), "^{2000000000}", "(?ix)a")) {
            assertThatThrownBy(() -> ClientMetricsCheck.check("s", Map.of("match", "client_id=" + pattern)))
                    .hasMessageContaining("at most 4096 characters");
        }
    }
}
