package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that settings files can be read as editors, shells and spreadsheets save them. If a file cannot be read
 * correctly, the error names the line.
 */
class SavedFilesTest {
    private static final String CLEAN = """
        # Einstellungen für die Halle
        node.id=7
        listeners=PLAINTEXT://127.0.0.1:9092,INSIDE://127.0.0.1:9093
        listener.security.protocol.map=PLAINTEXT:PLAINTEXT,INSIDE:PLAINTEXT
        log.dirs=/data/one,/data/two
        num.partitions=3
        log.retention.hours=48
        log.segment.bytes=1048576
        auto.create.topics.enable=false
        log.cleaner.min.cleanable.ratio=0.25
        broker.rack=Halle 3
        """;

    private static final Map<String, String> KEYS = Map.of(
            "node.id", "7",
            "listeners", "PLAINTEXT://127.0.0.1:9092,INSIDE://127.0.0.1:9093",
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,INSIDE:PLAINTEXT",
            "log.dirs", "/data/one,/data/two",
            "num.partitions", "3",
            "log.retention.hours", "48",
            "log.segment.bytes", "1048576",
            "auto.create.topics.enable", "false",
            "log.cleaner.min.cleanable.ratio", "0.25",
            "broker.rack", "Halle 3");

    @TempDir
    private Path folder;

    private GivenKeys read(byte[] bytes) throws IOException {
        return PropertiesFile.read(Files.write(folder.resolve("my.properties"), bytes));
    }

    private GivenKeys read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] bytes(String text, String charset, int... mark) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int each : mark) {
            bytes.write(each);
        }
        bytes.writeBytes(text.getBytes(Charset.forName(charset)));
        return bytes.toByteArray();
    }

    @Test
    void aFileIsInUtf8OrInTheEncodingOfItsByteOrderMark() throws IOException {
        List<byte[]> files = List.of(
                bytes(CLEAN, "UTF-8"),
                bytes(CLEAN, "UTF-8", 0xEF, 0xBB, 0xBF),
                bytes(CLEAN, "UTF-16LE", 0xFF, 0xFE),
                bytes(CLEAN, "UTF-16BE", 0xFE, 0xFF),
                bytes(CLEAN, "UTF-32LE", 0xFF, 0xFE, 0, 0),
                bytes(CLEAN, "UTF-32BE", 0, 0, 0xFE, 0xFF));
        for (byte[] file : files) {
            assertThat(read(file).values()).isEqualTo(KEYS);
        }
    }

    @Test
    void nonAsciiLettersAreKept() throws IOException {
        String line = "log.dirs=/Müller/数据/\\u00e9\n";
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            assertThat(read(bytes("\uFEFF" + line, charset)).values()).isEqualTo(Map.of("log.dirs", "/Müller/数据/é"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "IBM850", "x-MacRoman"})
    void aFileInALegacyCodePageIsRefused(String charset) {
        assertThatThrownBy(() -> read(bytes("num.partitions=3\nlog.dirs=/aüb\n", charset)))
                .isInstanceOf(SettingsException.class)
                .hasMessage("cannot read " + folder.resolve("my.properties")
                        + ": line 2 is not text in UTF-8; save the file in that encoding");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aWideEncodingWithoutAByteOrderMarkIsRefused(String charset) {
        assertThatThrownBy(() -> read(bytes("num.partitions=3\n", charset)))
                .hasMessageContaining("my.properties: line 1 has a zero byte");
    }

    /** The redirection {@code >>} of Windows PowerShell can append text in UTF-16 to a file in UTF-8. */
    @Test
    void aFileWithTwoEncodingsIsRefused() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(bytes("node.id=7\n", "UTF-8"));
        file.writeBytes(bytes("num.partitions=3\r\n", "UTF-16LE"));
        assertThatThrownBy(() -> read(file.toByteArray())).hasMessageContaining("line 2 has a zero byte");
    }

    @Test
    void lineEndsAndBlanksDoNotMatter() throws IOException {
        List<UnaryOperator<String>> programs = List.of(
                text -> text.replace("\n", "\r\n"),
                text -> text.replace("\n", "\r"),
                text -> text.replace("\n", "\u2028"),
                String::stripTrailing,
                text -> text + "\u001A",
                text -> text.replace("\n", " \t\n \t").replace("=", " = "),
                text -> text.replace("=", "\u00A0=\u00A0").replace("\n", "\u3000\n\u00A0"),
                text -> text.replace("\n", "\n\uFEFF"),
                text -> text.replace("=", "=\u202A"),
                text -> text.replace("=", "\t"),
                text -> text.replace("=", ": "),
                text -> text.replace("=", "=\\\n   "),
                text -> text.replace(",", ",\\ \n   "));
        for (UnaryOperator<String> program : programs) {
            assertThat(read(program.apply(CLEAN)).values()).isEqualTo(KEYS);
        }
    }

    @Test
    void linesFromShellsAndSpreadsheetsAreRead() throws IOException {
        List<UnaryOperator<String>> programs = List.of(
                line -> "export " + line,
                line -> "set " + line,
                line -> line.replace("=", "=\"") + "\"",
                line -> line.replace("=", "='") + "'",
                line -> line.replace("=", "=\u201C") + "\u201D",
                line -> "export " + line.replace("=", "=\"") + "\"",
                line -> line + ",,",
                line -> line + ";",
                line -> "\"" + line + "\"",
                line -> "\"" + line + "\",,",
                line -> line.replace("=", ",\"") + "\"",
                line -> line.replace("=", ",\"") + "\",,",
                line -> line.replace("=", ";"),
                line -> line.replace("=", "\t\"") + "\"",
                line -> "\"" + line.replace("=", "\",\"") + "\"",
                line -> "  \"" + line.replace("=", "\": \"") + "\",");
        for (UnaryOperator<String> program : programs) {
            String file = CLEAN.lines()
                    .map(line -> line.startsWith("#") ? line : program.apply(line))
                    .reduce("", (all, line) -> all + line + "\n");
            assertThat(read(file).values()).as(file).isEqualTo(KEYS);
        }
    }

    @Test
    void letterCaseOfKeysDoesNotMatter() throws IOException {
        assertThat(read("Num.Partitions=3\nNODE.ID=7\nMy.Plugin=A\n").values())
                .isEqualTo(Map.of("num.partitions", "3", "node.id", "7", "My.Plugin", "A"));
    }

    @Test
    void variablesInAFileBecomeKeys() throws IOException {
        GivenKeys given = read("KAFKA_NUM_PARTITIONS=3\nnode.id=7\nKAFKA_CFG_LOG_DIRS=C:\\\\kafka\n");
        assertThat(given.values()).isEqualTo(Map.of("num.partitions", "3", "node.id", "7", "log.dirs", "C:\\kafka"));
        assertThat(given.places().get("log.dirs")).endsWith("my.properties, line 3");
    }

    /** Quotes and separators may be part of a password. */
    @Test
    void passwordsStayUnchanged() throws IOException {
        assertThat(read("ssl.key.password=\"a\",\n").values()).isEqualTo(Map.of("ssl.key.password", "\"a\","));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        log.dirs="/a","/b"    | wrong value for log.dirs: ""/a","/b"" \
        (allowed: a value without quotes, or in quotes as a whole)
        log.dirs=C:\\temp     | wrong value for log.dirs: "C:?emp" \
        (allowed: text in one line; a backslash is written twice)
        log.dirs=C:\\users    | \\u is not followed by four hexadecimal digits; write \\\\ for a backslash
        num.partitions=3,000  | wrong value for num.partitions: "3,000" (allowed: a whole number, at least 1)
        log.segment.bytes=1.07E+09 | wrong value for log.segment.bytes: "1.07E+09" \
        (allowed: a whole number, at least 1048576)
        listeners=localhost:1 | wrong value for listeners: "localhost:1" \
        (allowed: NAME://host:port, or NAME://:port for every address)
        """)
    void invalidValuesAreRefusedWithTheirLine(String line, String why) {
        assertThatThrownBy(() ->
                        NodeConfigs.builder(read("# one\n\n" + line + "\n")).build())
                .isInstanceOf(SettingsException.class)
                .hasMessage(folder.resolve("my.properties") + ", line 3: " + why);
    }

    @Test
    void unknownKeysAreReportedWithTheirLine() throws IOException {
        assertThat(NodeConfigs.builder(read("\nLog.Retention.Hour=1\n")).build().warnings())
                .containsExactly("unknown key Log.Retention.Hour (" + folder.resolve("my.properties")
                        + ", line 2) is ignored; did you mean log.retention.hours?");
    }
}
