package io.ottla.broker.text.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests conditions on the fields of keys and values. */
class WhereTest {
    private static final Map<String, List<String>> HEADERS =
            Map.of("trace.id", List.of("7", "8"), "gone", List.of("null"));

    private record Parts(String value) implements Search.Parts {
        @Override
        public Optional<String> text(boolean isKey) {
            return Optional.of(isKey ? "order, 17" : value);
        }

        @Override
        public List<String> headers(String name) {
            return HEADERS.getOrDefault(name, List.of());
        }
    }

    private static Search search(String condition) {
        return new Search(Where.parse(condition).orElseThrow());
    }

    private static Where.Verdict judge(String condition, String value) {
        return search(condition).judge(new Parts(value));
    }

    /** JavaScript writes such a name if a program has truncated it within an emoji. */
    @Test
    void aNameWithHalfOfASurrogatePairHidesNoLaterField() {
        String value = "{\"x\\ud83d\":0,\"\\ude00\":0,\"a\":\"\\ud83d\\ude00\"}";

        assertThat(judge("value.a = \uD83D\uDE00", value)).isEqualTo(Where.Verdict.HOLDS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            value.a=1                       | { "b" : {"a":2} , "a" : 1.0 }   | HOLDS
            value.a = 1                     | {"b":{"a":1},"ab":1,"c":"a"}    | LACKS_FIELD
            value.a != 1                    | {}                              | LACKS_FIELD
            value.a != 1                    | {"a":"x"}                       | HOLDS
            value.a > 9                     | {"a":"10"}                      | HOLDS
            value.a > "9"                   | {"a":"10"}                      | FAILS
            value.a = 9007199254740993      | {"a":9007199254740992}          | FAILS
            value.a >= 2 and value.a <= 2   | {"a":2}                         | HOLDS
            value.a < 2                     | {"a":2}                         | FAILS
            value.a > 2026-01-01            | {"a":"2026-03-01T10:00:00Z"}    | HOLDS
            value.a > 2026-01-01            | {"a":null}                      | FAILS
            value.a = null                  | {"a":null}                      | HOLDS
            value.a.b ~ y                   | {"a":[{},[{"b":["xyz","x"]}]]}  | HOLDS
            value.a = 1                     | {"a":[]}                        | LACKS_FIELD
            value."a.b" = "x and y"         | {"a.b":"x and y"}               | HOLDS
            value.a/ = "\\""                | {"b":"\\"},","a\\/":"\\""}      | HOLDS
            key = "order, 17" and value = x | "x"                             | HOLDS
            key = other and value = x       | "x"                             | FAILS
            value.a == 1 AND value.a < 2    | {"a":1}                         | HOLDS
            key = 'order, 17' && value = x  | "x"                             | HOLDS
            value.a > '9'                   | {"a":"10"}                      | FAILS
            value.a = 99,5                  | {"a":"99,5"}                    | HOLDS
            value.a = x&&y                  | {"a":"x&&y"}                    | HOLDS
            value.a = 1                     | no JSON                         | LACKS_FIELD
            """)
    void aConditionIsJudgedByTheFieldAtItsPath(String condition, String value, Where.Verdict expected) {
        assertThat(judge(condition, value)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = 1",
                "value.a",
                "value.a =",
                "value.a => 1",
                "value.a[0] = 1",
                "key = 'a",
                "key = 1 or",
                "(key = 1",
                "key = 1) or (key = 2",
                "key = 1 and",
                "key = \"a"
            })
    void aWrongConditionIsRefusedWithAnExample(String condition) {
        assertThatThrownBy(() -> Where.parse(condition)).hasMessageContaining("Write it like");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            not key = 1             ; there is no 'not'
            key = New York          ; needs quotes
            key = \u201cnorth\u201d ; straight quotes
            key =~ /a+/             ; not between slashes
            key =~ "a(?=b)"         ; no pattern of RE2
            key =~ "((a{99}){99}){99}" ; too large
            value.n > 1k            ; no unit
            value.d > 31.01.2030    ; year first
            value.d < 1/31/2030     ; year first
            key=a&&value.n=1        ; with blanks around
            key=a,value.n=1         ; with blanks around
            value.n < 10MB          ; no unit
            value.n > 1.5s          ; no unit
            value.n > $100          ; no unit
            value.n >= 0x10         ; no unit
            value.n > \u22125       ; no unit
            value.items[0].sku = a  ; takes no index
            key = 1 and total > 1   ; begins with 'value.' or 'key.'
            value.total > 99,5      ; decimal point
            value.total <= 1,000.5  ; decimal point
            """)
    void aFormOfAnotherLanguageIsNamed(String condition, String cause) {
        assertThatThrownBy(() -> Where.parse(condition)).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            value.n > +100   | {"n":30}       | FAILS
            value.n < .5     | {"n":0.7}      | FAILS
            value.n < .5     | {"n":0.2}      | HOLDS
            value.n > 1_000  | {"n":30}       | FAILS
            value.n = 1_000  | {"n":1000}     | HOLDS
            value.n = 1_000  | {"n":"1_000"}  | HOLDS
            value.n > "100"  | {"n":30}       | FAILS
            value.n < many   | {"n":30}       | FAILS
            value.b = True   | {"b":true}     | HOLDS
            value.b != FALSE | {"b":false}    | FAILS
            value.b = "True" | {"b":true}     | FAILS
            value.b = None   | {"b":null}     | HOLDS
            value.b = True   | {"b":"true"}   | HOLDS
            value = 007      | 7              | FAILS
            value.id = 7     | {"id":"007"}   | FAILS
            value.n = 007    | {"n":7}        | HOLDS
            value.n = 0.5    | {"n":"0.50"}   | HOLDS
            value = [1]      | [1]            | HOLDS
            value != [1]     | [1]            | FAILS
            value.l = []     | {"l":[]}       | HOLDS
            value.s = "[x]"  | {"s":["[x]"]}  | HOLDS
            value.s ~ n      | {"s":null}     | FAILS
            value.s ~ n      | {"s":"null"}   | HOLDS
            value.n = 1      | \uFEFF{"n":1}  | HOLDS
            value.v > 1.2.3  | {"v":"1.2.4"}  | HOLDS
            value.t < 10:30  | {"t":"09:15"}  | HOLDS
            value ~ failed   | [WARN] failed  | HOLDS
            value ~ 404      | "GET /" 404    | HOLDS
            """)
    void numbersAndLiteralsAreReadAsPeopleTypeThem(String condition, String value, Where.Verdict expected) {
        assertThat(judge(condition, value)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            value.a = 2 or value.a = 1                   ; HOLDS
            value.a = 2 || value.x = 1                   ; FAILS
            value.a = 1 OR value.a = 2 and value.a = 3   ; HOLDS
            (value.a = 1 or value.a = 2) and value.a = 3 ; FAILS
            value.a = 1 and((value.f = f(x)) )           ; HOLDS
            header.trace.id = 8                          ; HOLDS
            headers."trace.id" > 8                       ; FAILS
            header.gone = null                           ; HOLDS
            header.other != 1                            ; LACKS_FIELD
            key =~ "^order, \\d+$"                     ; HOLDS
            key =~ "\\b17\\b"                        ; HOLDS
            key =~ '(?i)ORDER|x'                         ; HOLDS
            (key !~ ^(a|order))                          ; FAILS
            """)
    void conditionsHaveAlternativesHeadersAndPatterns(String condition, Where.Verdict expected) {
        assertThat(judge(condition, "{\"a\":1,\"f\":\"f(x)\"}")).isEqualTo(expected);
    }

    @Test
    void eachOfSeveralConditionsMustHold() {
        Where both =
                Where.parseAll(List.of("value = 1 or value = 2", "value = 3")).orElseThrow();

        assertThat(new Search(both).judge(new Parts("1"))).isEqualTo(Where.Verdict.FAILS);
    }

    @Test
    void aSearchNamesTheClausesThatCannotHold() {
        Search search = search("value.n = 1k or value.b = yes or value.n > 2026-01-01 or value.m = 1 or value.n = 7");

        search.judge(new Parts("{\"n\":1000,\"b\":true}"));

        assertThat(search.missedFields()).containsExactly("value.m");
        assertThat(search.doubts())
                .hasSize(3)
                .first()
                .asString()
                .startsWith("value.n has values of another type than 1k");
    }

    @Test
    void aPatternEndsWhenItsTimeIsUsedUp() {
        AtomicLong clock = new AtomicLong();
        Search search = new Search(Where.parse("value =~ [a-c]+z").orElseThrow(), clock::incrementAndGet, 100);

        assertThat(search.judge(new Parts("az"))).isEqualTo(Where.Verdict.HOLDS);
        assertThat(search.doubts()).isEmpty();
        assertThat(search.judge(new Parts("a".repeat(1_000_000) + "z"))).isEqualTo(Where.Verdict.FAILS);
        assertThat(search.judge(new Parts("az"))).isEqualTo(Where.Verdict.FAILS);
        assertThat(clock.get()).isLessThan(120);
        assertThat(search.doubts()).singleElement().asString().contains("takes too long");
    }

    @Test
    void brokenAndDeepJsonMatchesNothing() {
        String whole = "{\"a\":[{\"x\\\"\":[1,{}]},{\"b\":\"\\n\"}],\"a\"}]\"";
        for (int from = 0; from < whole.length(); from++) {
            for (int end = from; end <= whole.length(); end++) {
                assertThat(judge("value.a.b = 7", whole.substring(from, end))).isNotEqualTo(Where.Verdict.HOLDS);
            }
        }
        assertThat(judge("value.a = 7", "[".repeat(100_000))).isEqualTo(Where.Verdict.LACKS_FIELD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2030-01-31 10:00 | 2030-01-31T09:00:00Z | 1
            9:30             | 10:15                | 1
            1.2.9            | 1.2.10               | 1
            2030-1-5         | 2030-01-31           | 1
            2030-01-31       | 2030-01-31T09:00:00Z | 0
            2030-01-31T10:00 | 2030-01-31T09:00:00Z | 0
            1.2.9            | 1.3.10               | 0
            """)
    void aTimeOrVersionOfAnotherFormIsNamed(String typed, String field, int doubts) {
        Search search = search("value > '" + typed + "'");

        search.judge(new Parts(field));

        assertThat(search.doubts()).hasSize(doubts);
    }
}
