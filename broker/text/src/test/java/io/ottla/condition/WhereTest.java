package io.ottla.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests conditions on the fields of keys and values. */
class WhereTest {
    private static Where.Verdict judge(String condition, String value) {
        return Where.parse(condition).orElseThrow().judge(Optional.of("order, 17"), Optional.of(value));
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
                "key = 1 or key = 2",
                "key = 1 and",
                "key = \"a"
            })
    void aWrongConditionIsRefusedWithAnExample(String condition) {
        assertThatThrownBy(() -> Where.parse(condition)).hasMessageContaining("Write it like");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            key = 1 OR key = 2      ; there is no 'or'
            key = 1 || key = 2      ; there is no 'or'
            header.x = 1            ; cannot test headers
            value.items[0].sku = a  ; takes no index
            key = 1 and total > 1   ; begins with 'value.' or 'key.'
            value.total > 99,5      ; decimal point
            value.total <= 1,000.5  ; decimal point
            """)
    void aFormOfAnotherLanguageIsNamed(String condition, String cause) {
        assertThatThrownBy(() -> Where.parse(condition)).hasMessageContaining(cause);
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
}
