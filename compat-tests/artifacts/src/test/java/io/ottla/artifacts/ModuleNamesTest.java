package io.ottla.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.io.Reader;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that each published jar states its name for the module path. */
class ModuleNamesTest {
    private static final Path PROJECT = Checkout.root();
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    /** The modules that publish no jar. Each other module of the root POM counts as published, so a new one does too. */
    private static final Pattern UNPUBLISHED = Pattern.compile(
            "pom-style.xml|bench|compat-tests(?!/testkit).*" + "|broker(/parent)?|junit/(examples|projects)/.*");

    private static final List<Jar> JARS = new ArrayList<>();

    /** A built jar, with the name that programs use for it in {@code requires}. */
    private record Jar(Path file, String expectedName) {
        String statedName() throws IOException {
            try (JarFile jar = new JarFile(file.toFile())) {
                return jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name");
            }
        }
    }

    @BeforeAll
    static void findJars() throws IOException {
        List<String> modules = MODULE.matcher(Files.readString(PROJECT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> !UNPUBLISHED.matcher(module).matches())
                .toList();
        assertThat(modules).contains("broker/embed/jar", "junit/ottla-junit");
        for (String module : modules) {
            addJars(PROJECT.resolve(module).resolve("target"));
        }
    }

    /** Java derives this name from the file of a release that states none. Programs that require it must keep working. */
    @Test
    void eachJarStatesTheNameOfItsArtifact() throws IOException {
        for (Jar jar : JARS) {
            assertThat(jar.statedName())
                    .as("the module name of %s, from module.name in its POM", jar.file())
                    .isEqualTo(jar.expectedName());
        }
    }

    /**
     * The finder refuses a name that is not valid, a class without a package, and a service whose class is missing. The
     * jars of tests are left out, since a release has no classes in them.
     */
    @Test
    void javaAcceptsEachJarAsAModule() {
        for (Jar jar : JARS) {
            if (!jar.expectedName().endsWith(".tests")) {
                assertThat(ModuleFinder.of(jar.file()).find(jar.expectedName()))
                        .as("%s", jar.file())
                        .isPresent();
            }
        }
    }

    @Test
    void noNameIsUsedTwice() {
        assertThat(JARS).map(Jar::statedName).doesNotHaveDuplicates();
    }

    private static void addJars(Path target) throws IOException {
        Properties built = new Properties();
        try (Reader text = Files.newBufferedReader(target.resolve("maven-archiver/pom.properties"))) {
            built.load(text);
        }
        String artifact = built.getProperty("artifactId");
        String versioned = artifact + "-" + built.getProperty("version");
        String name = artifact.replace('-', '.');

        // The embedded broker's file has no version, and the jar of the tools is written into the distribution.
        Path main = Stream.of(
                        target.resolve(versioned + ".jar"),
                        target.resolve(artifact + ".jar"),
                        PROJECT.resolve("broker/target/ottla/tools/" + versioned + ".jar"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError(target + " has no jar of " + versioned));
        JARS.add(new Jar(main, name));

        Path tests = target.resolve(versioned + "-tests.jar");
        if (Files.exists(tests)) {
            JARS.add(new Jar(tests, name + ".tests"));
        }
    }
}
