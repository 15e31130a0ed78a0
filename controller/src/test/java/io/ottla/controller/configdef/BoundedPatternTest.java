package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A pattern means what it means to Java, within its limits. */
class BoundedPatternTest {
    private static final String[] PIECES = String.join(
                    " ",
                    "a a b . - ^ $ | ( ( ) ) ) (?: (?i) (?x) (?i: (?= (?! (?<= (?> [ [^ ] ] && * + ? {1} {0,2} }",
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

            assertThat(bounded(text).map(BoundedPatternTest::matched))
                    .as(text)
                    .isEqualTo(inJava(text).map(BoundedPatternTest::matched));
        }
    }

    private static Optional<Predicate<String>> bounded(String text) {
        try {
            return Optional.of(BoundedPattern.of(text));
        } catch (BoundedPattern.Unusable wrong) {
            return Optional.empty();
        }
    }

    private static Optional<Predicate<String>> inJava(String text) {
        try {
            return Optional.of(Pattern.compile(text).asMatchPredicate());
        } catch (PatternSyntaxException wrong) {
            return Optional.empty();
        }
    }

    private static List<String> matched(Predicate<String> pattern) {
        return TEXTS.stream().filter(pattern).toList();
    }

    static Stream<Arguments> hardMatches() {
        return Stream.of(
                Arguments.of("(([a-z]+-?)+[.])+events", "a".repeat(60)),
                Arguments.of("(?x) (([a-z]+-?)+[.])+ events", "a".repeat(60)),
                Arguments.of("(|)".repeat(60), "a"),
                Arguments.of("([a-z]|-)*", "a".repeat(Short.MAX_VALUE)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("hardMatches")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMatchThatNeedsTooManyStepsOrTooMuchStackEnds(String pattern, String name) {
        assertThatThrownBy(() -> BoundedPattern.of(pattern).test(name))
                .isInstanceOf(BoundedPattern.Unusable.class)
                .hasMessageContaining("takes too many steps for the name 'a")
                .message()
                .hasSizeLessThan(500);
    }

    @Test
    void longListsAndLongNamesAreWithinTheLimit() {
        String endings =
                IntStream.range(0, 1_000).mapToObj(i -> ".*-orders" + i).collect(Collectors.joining("|"));

        assertThat(BoundedPattern.of(endings)).accepts("a".repeat(200) + "-orders999");
        assertThat(BoundedPattern.of(".*")).accepts("a".repeat(Short.MAX_VALUE));
    }

    @Test
    void aSubscriptionsPatternPastALimitIsRefused() {
        ClientMetricsCheck.check("s", Map.of("match", "client_id=" + "a".repeat(4_096)));

        for (String pattern : List.of("a".repeat(4_097), "^{2000000000}", "(?ix)a")) {
            assertThatThrownBy(() -> ClientMetricsCheck.check("s", Map.of("match", "client_id=" + pattern)))
                    .hasMessageContaining("at most 4096 characters");
        }
    }
}
