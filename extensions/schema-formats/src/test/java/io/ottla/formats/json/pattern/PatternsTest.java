package io.ottla.formats.json.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Footprint;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Patterns have the meaning that ECMAScript gives them, on both engines. */
class PatternsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '`', textBlock = """
            b ~ abc ~ ac
            ^a$ ~ a ~ `a\n`
            ^a\\Z ~ a ~ ab
            ^.$ ~ 😀 ~ `\r`
            ^\\s$ ~ `\u00a0` ~ a
            ^[\\S]$ ~ a ~ `\u3000`
            ^\\d\\w$ ~ 1_ ~ ١é
            ^[^]$ ~ `\n` ~ ab
            a|[] ~ a ~ b
            ^[[a&&b]+$ ~ [&a ~ c
            ^[\\w-.]+$ ~ a-. ~ /
            ^[+-\\d]+$ ~ +-1 ~ /
            ^\\u00e9\\u{1F600}\\ud83d\\ude00\\x41\\cJ\\/$ ~ `é😀😀A\n/` ~ e
            ^\\p{Letter}\\p{Script=Greek}\\PL$ ~ éα1 ~ éa1
            ^\\p{Extended_Pictographic}$ ~ 😀 ~ a
            ^{a}$ ~ {a} ~ a
            ^a{2,3}?$ ~ aaa ~ aaaa
            ^.{2,5000}$ ~ ab ~ a
            ^(?<first_one>.)\\k<first_one>$ ~ aa ~ ab
            ^(?P<x>.)(?P=x)\\1$ ~ aaa ~ aab
            (?<!a)b\\b ~ `cb c` ~ ab
            (?i)^ab$ ~ AB ~ AC
            """)
    void patternFindsOneTextAndNotTheOther(String pattern, String found, String other) {
        // A lookahead forces the JDK's engine.
        for (String source : List.of(pattern, "(?=)" + pattern)) {
            Regex regex = new Regexes(Footprint.unlimited()).compile(source);

            assertThat(regex.finds(found, steps -> {})).as(source).isTrue();
            assertThat(regex.finds(other, steps -> {})).as(source).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", ")", "[a", "a**", "[z-a]", "\\", "\\q", "\\k<x>", "\\p{Nothing}", "(?x)a", "a{2,1}"})
    void malformedPatternIsRefused(String pattern) {
        assertThatThrownBy(() -> new Regexes(Footprint.unlimited()).compile(pattern))
                .isInstanceOf(PatternSyntaxException.class);
    }
}
