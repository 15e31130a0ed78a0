package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.chain;
import static io.ottla.formats.json.Schemas.fault;
import static io.ottla.formats.json.Schemas.list;
import static io.ottla.formats.json.Schemas.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.ParsedSchema;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of a record ends, within the usual stack, for any schema. Without the bounds, these tests would run for years. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CheckBoundsTest {
    private static final int STACK_BYTES = 1 << 20;
    private static final String DEEPEST = "[".repeat(100) + "]".repeat(100);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'allOf':[NEXT,NEXT]} | true
            {'anyOf':[NEXT,NEXT]} | false
            {'anyOf':[NEXT,NEXT],'unevaluatedProperties':false} | {'properties':{'a':{}}}
            """)
    void referencesThatFanOutRunOutOfSteps(String link, String last) throws Exception {
        assertThat(faultOnThread(chain(45, link, last), "{'a':1}")).contains("its check takes more than 100700 steps");
    }

    @Test
    void deepestRecordPassesAnOrdinaryRecursiveSchema() throws Exception {
        assertThat(faultOnThread("{'anyOf':[INT,{'type':'array','items':{'$ref':'#'}}]}", DEEPEST))
                .isEmpty();
    }

    @Test
    void longChainOnEachLevelIsRefusedBeforeTheStackEnds() throws Exception {
        String schema = chain(40, "{'anyOf':[NEXT]}", "{'items':{'$ref':'#'}}");

        assertThat(faultOnThread(schema, DEEPEST)).isEqualTo("its check goes through more than 400 nested subschemas");
        assertThat(faultOnThread(schema, DEEPEST, STACK_BYTES / 4)).startsWith("its check");
    }

    @Test
    void largeRecordHasStepsByItsSize() throws Exception {
        String items = "[" + list(40_000, Integer::toString) + "]";

        assertThat(faultOnThread("{'items':{'anyOf':[STR,INT]},'uniqueItems':true}", items))
                .isEmpty();
    }

    @Test
    void regularPatternNeverBacktracks() throws Exception {
        assertThat(faultOnThread("{'pattern':'^(.*a){20}$'}", "'" + "a".repeat(5_000) + "b'"))
                .startsWith("it does not match the pattern");
    }

    @Test
    void otherPatternsRunOutOfSteps() throws Exception {
        String text = "'" + "a".repeat(60) + "'";

        for (String pattern : List.of(
                "^(a+)+\\\\1b",
                "(|)".repeat(60) + "(?!)",
                "((^{999999}){999999}){999999}b",
                "()" + "\\\\1?".repeat(60) + "(?!)")) {
            assertThat(faultOnThread("{'pattern':'" + pattern + "'}", text))
                    .as(pattern)
                    .startsWith("its check");
        }
        assertThat(faultOnThread("{'patternProperties':{'^(a+)+\\\\1b':INT}}", "{" + text + ":1}"))
                .startsWith("its check takes more than");
    }

    @Test
    void patternThatRecursesForEachCharacterIsRefusedOnALongText() throws Exception {
        assertThat(faultOnThread("{'pattern':'^(?=a)(a|b)*$'}", "'" + "a".repeat(200_000) + "'"))
                .startsWith("its check needs too much stack");
    }

    private static String faultOnThread(String text, String value) throws Exception {
        return faultOnThread(text, value, STACK_BYTES);
    }

    private static String faultOnThread(String text, String value, int stackBytes) throws Exception {
        ParsedSchema schema = parse(text);
        FutureTask<String> check = new FutureTask<>(() -> fault(schema, value).orElse(""));
        Thread.ofPlatform().daemon().stackSize(stackBytes).start(check);
        return check.get();
    }
}
