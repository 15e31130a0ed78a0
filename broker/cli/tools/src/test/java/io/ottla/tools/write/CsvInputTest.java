package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.read.Printed;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, a slash stands for a line feed, and an apostrophe for a quote. */
class CsvInputTest {
    @AutoClose
    private final FakeRegistry server = new FakeRegistry();

    private final LazyRegistry registry = new LazyRegistry(Optional.of(server.url()), Map.of());
    private FakeLogs logs;
    private List<String> warnings;

    private String write(byte[] input, String arguments) {
        logs = new FakeLogs(1);
        warnings =
                Written.into(logs, registry, input, ("t " + arguments).strip().split(" +"));
        return logs.records().stream()
                .map(record -> (record.key() == null ? "" : new String(record.key(), UTF_8) + "=")
                        + new String(record.value(), UTF_8))
                .collect(Collectors.joining(" "))
                .replace('"', '\'');
    }

    private String write(String input, String arguments) {
        return write(input.replace('/', '\n').replace('\'', '"').getBytes(UTF_8), arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " # ", quoteCharacter = '`', textBlock = """
            a,b/007,/'','x,''y''/z'/ # --csv                        # {'a':'007','b':null} {'a':'','b':'x,\\'y\\'\\nz'}
            a;b/1,5;2/;//            # a.CSV                        # {'a':'1,5','b':'2'}
            sep=;/a,b;c/1;2/         # --csv                        # {'a,b':'1','c':'2'}
            'a;/b',c,/1,2,/          # --csv                        # {'a;\\nb':'1','c':'2'}
            a, b/1, 'x, y'/          # --csv                        # {'a':'1','b':'x, y'}
            Report//a,b/1,2/         # --csv --skip-lines 1         # {'a':'1','b':'2'}
            1|2/                     # --csv --columns a,b          # {'a':'1','b':'2'}
            a/1///                   # --csv --exact                # {'a':'1'} {'a':null} {'a':null}
            a,b/1,2/,3/              # --csv --key-columns a        # 1={'a':'1','b':'2'} {'a':null,'b':'3'}
            a,b/1,2/                 # --csv --key-columns b,a      # {'b':'2','a':'1'}={'a':'1','b':'2'}
            A,B/1,2/                 # --csv --key-columns a --json-columns b # 1={'A':'1','B':2}
            a,b/1,2/                 # --csv --key c                # c={'a':'1','b':'2'}
            a,b/1,2/                 # --csv --key a --force        # a={'a':'1','b':'2'}
            key,b/1,2/               # --csv --keys                 # 1={'b':'2'}
            a;b/1.234,50;TRUE/+07;[1 ]/ # --csv --json-columns a,b  # {'a':1234.50,'b':true} {'a':7,'b':[1]}
            a;b/1.234;-,5/           # --csv --json-columns a,b --decimal-mark , # {'a':1234,'b':-0.5}
            a,b/1,2/                 # ``                           # a,b 1,2
            a,b/1,2/                 # a.csv --plain                # a,b 1,2
            """)
    void rowsBecomeObjects(String input, String arguments, String records) {
        assertThat(write(input, arguments)).isEqualTo(records);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " # ", quoteCharacter = '`', textBlock = """
            a,b/'1/2',3/4/      # ``               # line 4: the row has 1 cell, but the titles have 2
            a,b/1,2/3,4,5/      # ``               # line 3: the row has 3 cells
            a,b/1,'2/3,4/       # ``               # line 2: a cell in quotes does not end
            a,b/1,'2'3/         # ``               # line 2: a cell in quotes does not end
            Report,,/a,b,c/     # ``               # line 2: column 2 has data, but no title
            Report/a;b/         # ``               # --skip-lines
            a,b;c/              # ``               # the separator may be ',' or ';'
            a,a/                # ``               # two columns have the title 'a'
            17,b/               # ``               # the title '17' looks like data
            a,b/1,2/a,b/        # ``               # line 3: the row repeats the titles
            a,b/                # --key-columns c  # there is no column 'c', but a, b
            Report,,/a,b,c/     # --key-columns a  # no column 'a', but Report. If there are lines above the titles
            Report/a,b/         # --json-columns a # --skip-lines
            Id,b/1,2/           # --key id         # use --key-columns
            a;b/1.234;2/        # --json-columns a # '1.234' in the column 'a' has two meanings
            a,b/x,2/            # --json-columns a # 'x' in the column 'a' is no number
            """)
    void aDoubtfulFileIsRefusedWithItsCause(String input, String arguments, String cause) {
        assertThatThrownBy(() -> write(input, "--csv " + arguments)).hasMessageContaining(cause);
    }

    @Test
    void theEncodingIsTheMarkedOrTheNamedOne() {
        String text = "a\tb\r\n\u00e4\t2\r\n";
        String record = "{'a':'\u00e4','b':'2'}";

        assertThat(write(("\uFEFF" + text).getBytes(UTF_16LE), "--csv")).isEqualTo(record);
        assertThat(write(("\uFEFF" + text).getBytes(UTF_8), "--csv --encoding windows-1252"))
                .isEqualTo(record);
        assertThat(write(text.getBytes(ISO_8859_1), "--csv --encoding windows-1252"))
                .isEqualTo(record);
        assertThatThrownBy(() -> write(text.getBytes(ISO_8859_1), "--csv"))
                .hasMessageContainingAll("line 2", "--encoding");
        assertThatThrownBy(() -> write("PK\3\4\0", "--csv")).hasMessageContaining("workbook");
    }

    @Test
    void skippedRowsAndAnOpenEndAreTold() {
        write("a,b/,/1,2", "--csv");

        assertThat(String.join("\n", warnings)).contains("left out: 1", "may be truncated");
    }

    @Test
    void anExactRoundTripChangesNothing() {
        String table =
                "id,note\n1,\n2,\"\"\n3,\"a \"\"b\"\",\r\nc\rd\"\n4,=1+1\n,\n5, \u00e4\\N\uD83D\uDE00 \n6,\"\\.\"\n";

        write(table, "--csv --exact");

        assertThat(Printed.by(logs, null, "--csv", "--exact").output())
                .asString(UTF_8)
                .isEqualTo(table);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " # ", quoteCharacter = '`', textBlock = """
            [/ {'a': 1.50},/ {'b':/[1e400]}/]/ # ``              # {'a':1.50} {'b':[1e400]}
            [{'a':1}, / {'a':2}]/              # ``              # {'a':1} {'a':2}
            [{'a':1},{'a':2}]                  # a.json          # {'a':1} {'a':2}
            []                                 # a.json          # ``
            [1,'x']/[[2]]                      # --array         # 1 'x' [2]
            [{'key':'k','value':'v'}]          # --json          # k=v
            [{'a':1},{'a':2}]/                 # ``              # [{'a':1},{'a':2}]
            [{'a':1}]/[{'a':2}]/               # a.json          # [{'a':1}] [{'a':2}]
            [INFO] up/[/                       # ``              # [INFO] up [
            [/1/]/                             # --plain         # [ 1 ]
            """)
    void theElementsOfAnArrayAreRecordsAndLinesStayLines(String input, String arguments, String records) {
        assertThat(write(input, arguments)).isEqualTo(records);
    }

    @Test
    void aMalformedArrayIsRefused() {
        assertThatThrownBy(() -> write("```json/[/]", "a.json"))
                .hasMessageContaining("line 1: it is a comment or a mark");
        assertThatThrownBy(() -> write("[/{'a':1},/{'a'", ""))
                .hasMessageContaining("line 3: the array is no valid JSON after 1 element");
        assertThatThrownBy(() -> write("[1]/2", "--array")).hasMessageContaining("line 2: it has JSON outside");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " # ", quoteCharacter = '`', textBlock = """
            id,full name/7,'Lee, Ann'/  # t       # true
            'id';'total'/7;1,5/         # t       # true
            id,name/7,Ann/              # --plain # false
            id,name/                    # t       # false
            id,name/7/                  # t       # false
            Hello, Ann/Hello, Bob/      # t       # false
            7,Ann/8,Bob/                # t       # false
            {'a':1,'b':2}/{'a':3,'b':4}/ # t      # false
            """)
    void linesThatLookLikeCsvStayLinesAndGetAHint(String input, String option, boolean hasHint) {
        String stored = write(input, option.equals("t") ? "" : option);

        assertThat(stored).isEqualTo(input.replace('/', ' ').strip());
        assertThat(warnings).hasSize(hasHint ? 1 : 0).allMatch(warning -> warning.contains("--csv"));
    }
}
