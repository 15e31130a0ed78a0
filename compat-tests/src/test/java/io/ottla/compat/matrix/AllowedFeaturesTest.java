package io.ottla.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The files in {@code allowed/} list the features that must work on Ottla. The name of a feature is a string in a test
 * program, or the name of a Compose file. This test fails if a feature was renamed there, but not in the lists.
 */
class AllowedFeaturesTest {
    private static final Path FOLDER = Installation.root().resolve("compat-tests");
    /**
     * These lists name features after test methods, APIs, codecs or clients. The names are not strings in the code, so this test cannot
     * find them. {@code AllowedToolsTest} checks {@code tools.txt}.
     */
    private static final Set<String> MADE_OF_OTHER_NAMES =
            Set.of("tools.txt", "examples.txt", "share-groups.txt", "apis.txt", "exchange.txt");

    private static final Set<String> WITHOUT_SOURCES = Set.of("allowed", "target", "node_modules");
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|py|mjs|go)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"\n]+)\"|'([^'\n]+)'");

    @Test
    void eachListedFeatureStandsInASource() throws IOException {
        Set<String> texts = textsOfSources();
        List<String> missing = new ArrayList<>();
        try (Stream<Path> lists = Files.list(FOLDER.resolve("allowed"))) {
            for (Path list : lists.toList()) {
                if (!MADE_OF_OTHER_NAMES.contains(list.getFileName().toString())) {
                    Files.readAllLines(list).stream()
                            .filter(line -> !line.startsWith("#"))
                            .filter(line -> spellingsOf(line).noneMatch(texts::contains))
                            .forEach(line -> missing.add(list.getFileName() + ": " + line));
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    /** The clients of the schema registry try most features in each format, and put the format's name before it. */
    private static Stream<String> spellingsOf(String line) {
        String feature = line.substring(line.lastIndexOf('\t') + 1);
        return Stream.of(feature, feature.replaceFirst("^(AVRO|JSON|PROTOBUF): ", ""));
    }

    private static Set<String> textsOfSources() throws IOException {
        Set<String> texts = new HashSet<>();
        Files.walkFileTree(FOLDER, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return WITHOUT_SOURCES.contains(folder.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String name = file.getFileName().toString();
                if (name.endsWith(".yaml")) {
                    texts.add(name.replace(".yaml", ""));
                } else if (SOURCE.matcher(name).matches()) {
                    Matcher quoted = QUOTED.matcher(Files.readString(file));
                    while (quoted.find()) {
                        texts.add(quoted.group(1) == null ? quoted.group(2) : quoted.group(1));
                    }
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return texts;
    }
}
