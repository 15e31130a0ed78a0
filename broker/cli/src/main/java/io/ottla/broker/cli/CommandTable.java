package io.ottla.broker.cli;

import io.ottla.broker.text.Typos;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The table {@code bin/launcher/commands}, which the build copies into this package, and the names of Kafka's tools. */
record CommandTable(List<Row> rows) {
    /** The system property with the path of the list of Kafka's tools. {@code bin/ottla} sets it. */
    private static final String TOOLS_PROPERTY = "ottla.tools";

    private static final String TOOL_PREFIX = "kafka-";

    /** The table's heading explains the columns. */
    record Row(String name, String className, List<String> traits) {}

    static CommandTable read() {
        try (InputStream table = CommandTable.class.getResourceAsStream("commands")) {
            return new CommandTable(new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("row "))
                    .map(line -> Stream.of(line.split(" ", -1))
                            .filter(column -> !column.isEmpty())
                            .toList())
                    .map(row ->
                            new Row(row.get(1), row.get(2), List.of(row.get(3).split(",", -1))))
                    .toList());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Returns the simple name of the {@link Command} with this name. */
    Optional<String> programOf(String name) {
        return rowsOf(name)
                .map(Row::className)
                .filter(type -> type.endsWith("Program"))
                .findFirst();
    }

    /** Returns the tool of Kafka that the name stands for, such as "kafka-topics" for "topics" and "kafka-topics". */
    Optional<String> toolOf(String name) {
        return Stream.concat(Stream.of(name), rowsOf(name).map(Row::className))
                .filter(tool -> tool.startsWith(TOOL_PREFIX))
                .findFirst();
    }

    boolean hasTrait(String name, String trait) {
        return rowsOf(name).anyMatch(row -> row.traits().contains(trait));
    }

    private Stream<Row> rowsOf(String name) {
        return rows.stream().filter(row -> row.name().equals(name));
    }

    /** Returns the names of the commands for users, and then those of Kafka's tools. */
    List<String> names() {
        Stream<String> own = rows.stream().map(Row::name).filter(name -> !name.startsWith("__"));
        return Stream.concat(own.distinct(), tools().stream()).toList();
    }

    /** Words the error for a name that no command has. */
    String unknown(String name) {
        String typed = name.toLowerCase(Locale.ROOT);
        String hint =
                Typos.suggestion(tools().contains(TOOL_PREFIX + typed) ? TOOL_PREFIX + typed : typed, names().stream());
        return name.startsWith(TOOL_PREFIX)
                ? "there is no tool " + name + hint + "; the tools are: " + String.join(" ", tools())
                : "there is no command '" + name + "'" + hint + "; see 'ottla --help'";
    }

    private static List<String> tools() {
        String list = System.getProperty(TOOLS_PROPERTY);
        if (list == null) {
            return List.of();
        }
        try (Stream<String> lines = Files.lines(Path.of(list))) {
            return lines.filter(line -> line.startsWith(TOOL_PREFIX))
                    .map(line -> line.split(" ", 2)[0])
                    .toList();
        } catch (IOException withoutTools) {
            return List.of();
        }
    }
}
