package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvOutputTest {
    private final FakeLogs logs = new FakeLogs(1);

    private Printed read(String... arguments) {
        return Printed.by(
                logs,
                null,
                Stream.concat(Stream.of("--csv"), Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void eachFieldOfAnyRecordGetsAColumn() {
        logs.add(0, 1, "a", "{\"id\":1.50,\"note\":\"\"}");
        logs.add(0, 2, "b", "{\"note\":null,\"tags\":[\"x\"],\"id\":2}");
        logs.add(0, 3, null, "plain");

        assertThat(read("--keys").output())
                .asString(UTF_8)
                .isEqualTo("key,id,note,tags,value\na,1.50,\"\",,\nb,2,,\"[\"\"x\"\"]\",\n,,,,plain\n");
        assertThat(read("--count", "1", "--separator", ";", "--bom").output())
                .asString(UTF_8)
                .isEqualTo("\uFEFFid;note\n1.50;\"\"\n");
        assertThat(read("--latest", "--columns", "note,id").output())
                .asString(UTF_8)
                .isEqualTo("note,id\n\"\",1.50\n,2\n");
        assertThat(read("--columns", "idd").warnings())
                .singleElement()
                .asString()
                .contains("--columns: idd");
    }

    @Test
    void theCaseOfAColumnCountsOnlyWhereItTellsTwoFieldsApart() {
        logs.add(0, 1, null, "{\"Id\":1,\"n\":2,\"N\":3}");
        logs.add(0, 2, null, "{\"ID\":4,\"id\":5,\"N\":6}");

        Printed printed = read("--columns", "id,n,N");

        assertThat(printed.output()).asString(UTF_8).isEqualTo("id,n,N\n1,2,3\n5,,6\n");
        assertThat(printed.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " # ", quoteCharacter = '`', textBlock = """
            =1+1         # '=1+1
            +49 30       # '+49 30
            -2+3         # '-2+3
            @SUM(A1)     # '@SUM(A1)
            ` =1`        # ' =1
            a;=1         # "a;'=1"
            a;-cmd|x     # "a;'-cmd|x"
            -12.50       # -12.50
            a=b - c      # a=b - c
            """)
    void textIsNoFormulaUnlessTheOutputIsExact(String text, String cell) {
        logs.add(0, 1, text, "{\"=title\":\"" + text + "\"}");

        assertThat(read("--keys").output()).asString(UTF_8).isEqualTo("key,'=title\n" + cell + "," + cell + "\n");
        assertThat(read().warnings()).singleElement().asString().contains("--exact");
        assertThat(read("--exact").output()).asString(UTF_8).isEqualTo("=title\n" + cell.replace("'", "") + "\n");
    }

    @Test
    void tombstonesAndBinaryValuesFail() {
        logs.add(0, 1, "a", "\u00ff");
        logs.add(0, 2, "a", null);

        Printed printed = read();

        assertThat(printed.hasFailed()).isTrue();
        assertThat(printed.output()).asString(UTF_8).isEqualTo("value\n/w==\n");
        assertThat(String.join("\n", printed.warnings())).contains("Base64", "tombstone");
    }
}
