package io.ottla.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ottla's version is the property {@code revision} of the root POM. The chart, the manual and the projects
 * without Ottla's parent cannot read it, so {@code package/version} writes it there.
 */
class OneVersionTest {
    private static final Path PROJECT = Checkout.root();
    private static final String VERSION = "(\\d+\\.[0-9A-Za-z.-]*[0-9A-Za-z])";

    private static final Pattern REVISION = Pattern.compile("<revision>(.*)</revision>");
    private static final Pattern IN_CHART = Pattern.compile("(?m)^version: \"?" + VERSION);
    private static final Pattern IN_MAVEN =
            Pattern.compile("<artifactId>ottla[^<]*</artifactId>\\s*<version>" + VERSION);
    private static final Pattern IN_GRADLE = Pattern.compile("io\\.ottla:ottla[a-z0-9-]*:" + VERSION);
    private static final Pattern IN_STARTUP_LINE = Pattern.compile("Ottla " + VERSION + " ready");

    @Test
    void theChartHasTheVersionOfTheRootPom() throws IOException {
        assertThat(versions(PROJECT.resolve("package/chart/Chart.yaml"), IN_CHART))
                .containsExactly(revision());
    }

    @Test
    void pagesAndProjectsHaveTheVersionOfTheRootPom() throws IOException {
        String revision = revision();
        List<String> found = new ArrayList<>();
        for (Path file : pagesAndPoms()) {
            for (String version : versions(file, IN_MAVEN, IN_GRADLE, IN_STARTUP_LINE)) {
                found.add(PROJECT.relativize(file) + " has " + version);
            }
        }
        assertThat(found)
                .as("run package/version %s", revision)
                .isNotEmpty()
                .allMatch(place -> place.endsWith(" has " + revision));
    }

    @Test
    void onlyTheProjectsOfUsersNameTheVersionInAPom() throws IOException {
        for (Path file : pagesAndPoms()) {
            if (file.toString().endsWith(".xml") && !file.startsWith(PROJECT.resolve("junit/projects"))) {
                assertThat(versions(file, IN_MAVEN))
                        .as("write ${revision} in %s", file)
                        .isEmpty();
            }
        }
    }

    private static String revision() throws IOException {
        return versions(PROJECT.resolve("pom.xml"), REVISION).getFirst();
    }

    private static List<String> versions(Path file, Pattern... forms) throws IOException {
        String text = Files.readString(file);
        List<String> versions = new ArrayList<>();
        for (Pattern form : forms) {
            form.matcher(text).results().forEach(version -> versions.add(version.group(1)));
        }
        return versions;
    }

    /** Lists the Markdown files and POMs, except those in the folders that Git ignores. */
    private static List<Path> pagesAndPoms() throws IOException {
        List<String> ignored = Files.readAllLines(PROJECT.resolve(".gitignore"));
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(PROJECT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String path = PROJECT.relativize(folder).toString().replace('\\', '/');
                boolean skipped = path.startsWith(".")
                        || List.of(folder.getFileName() + "/", path + "/", "/" + path + "/").stream()
                                .anyMatch(ignored::contains);
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.getFileName().toString().matches(".*\\.md|pom.*\\.xml")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
