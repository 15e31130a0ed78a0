package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code kafka-dump-log} on files, and returns its output. Fails if the tool finds an error in a file. */
public final class LogDump {
    private static final String TOOL = "org.apache.kafka.tools.DumpLogSegments";

    /** The tool's messages about errors in files. */
    private static final Pattern ERROR = Pattern.compile(
            "isvalid: false|Mismatches in|Non-consecutive|^Found |invalid|Exception|orrupt|failed|could not|Could not"
                    + "|Unknown|unable|Unable|not supported",
            Pattern.MULTILINE);

    private LogDump() {}

    /** All records of some segments, decompressed. */
    public static List<String> records(List<Path> segments) {
        return dump(segments, "--deep-iteration", "--print-data-log");
    }

    /** All records of metadata logs or snapshots, decoded. */
    static List<String> metadata(List<Path> files) {
        return dump(files, "--deep-iteration", "--cluster-metadata-decoder");
    }

    /** All records of a transaction coordinator's log, decoded. */
    static List<String> transactions(List<Path> segments) {
        return dump(segments, "--deep-iteration", "--transaction-log-decoder");
    }

    /** All records of a group coordinator's log, decoded. */
    static List<String> offsets(List<Path> segments) {
        return dump(segments, "--deep-iteration", "--offsets-decoder");
    }

    /** Checks offset and time indexes, alone and against their segments. */
    static void checkIndexes(List<Path> indexes) {
        assertThat(dump(indexes, "--index-sanity-check").stream()
                        .filter(line -> line.endsWith(" passed sanity check.")))
                .hasSameSizeAs(indexes);
        dump(indexes, "--verify-index-only");
    }

    /** The entries of indexes and producer snapshots. */
    static List<String> entries(List<Path> files) {
        return dump(files);
    }

    private static List<String> dump(List<Path> files, String... options) {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add("--files");
        arguments.add(String.join(",", files.stream().map(Path::toString).toList()));
        ToolResult result = ReferenceTool.runPacked(TOOL, arguments, null);
        assertThat(result.exitCode()).as(result::toString).isZero();
        assertThat(result.text()).doesNotContainPattern(ERROR);
        assertThat(result.lines().stream().filter(line -> line.startsWith("Dumping ")))
                .hasSameSizeAs(files);
        return result.lines();
    }

    /** The files in a folder whose names end with {@code ending}, sorted by name. */
    static List<Path> files(Path folder, String ending) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().endsWith(ending))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
