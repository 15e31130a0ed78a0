package io.ottla.compat.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Plug-ins were built for the libraries that Kafka ships, and some refuse other versions. Kafka's POMs name them. */
@Tag("quick")
class PluginLibrariesTest {
    private static final Pattern JAR = Pattern.compile("(.+?)-([0-9].*)[.]jar");

    /** Plug-ins share these with the broker, since a JVM has one log, and loads a native library once. */
    private static final Set<String> SHARED = Set.of("slf4j-api", "lz4-java", "snappy-java", "zstd-jni");

    private static final Map<String, String> IN_POMS = new TreeMap<>();
    private static Map<String, String> tools;
    private static Map<String, String> reference;

    @BeforeAll
    static void read() throws Exception {
        tools = versions(Installation.ottlaHome().resolve("tools"));
        reference = versions(Installation.root().resolve("compat-tests/reference/target/lib"));
        // In Maven's repository, a jar lies in GROUP/ARTIFACT/VERSION.
        Path clients = Path.of(
                Uuid.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path group = clients.getParent().getParent().getParent();
        for (String name : reference.keySet()) {
            if (name.matches("(kafka|connect)[-_].*")) {
                String version = reference.get(name);
                readPom(group.resolve(Path.of(name, version, name + "-" + version + ".pom")));
            }
        }
    }

    private static Map<String, String> versions(Path folder) throws IOException {
        Map<String, String> versions = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            files.map(file -> file.getFileName().toString())
                    // Jackson 3 has other packages than Kafka's Jackson 2, so both lie side by side.
                    .filter(name -> !name.startsWith("jackson-core-3."))
                    .map(JAR::matcher)
                    .filter(Matcher::matches)
                    .forEach(jar -> versions.put(jar.group(1), jar.group(2)));
        }
        return versions;
    }

    private static void readPom(Path pom) throws Exception {
        NodeList dependencies = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(pom.toFile())
                .getElementsByTagName("dependency");
        for (int i = 0; i < dependencies.getLength(); i++) {
            Element dependency = (Element) dependencies.item(i);
            IN_POMS.put(text(dependency, "artifactId"), text(dependency, "version"));
        }
    }

    private static String text(Element parent, String name) {
        return parent.getElementsByTagName(name).item(0).getTextContent();
    }

    private static void assertSameVersions(Map<String, String> actual, Map<String, String> expected) {
        Map<String, String> common = new TreeMap<>(expected);
        common.keySet().retainAll(actual.keySet());
        common.keySet().removeAll(SHARED);
        assertThat(common).containsKey("jackson-databind");
        assertThat(actual).containsAllEntriesOf(common);
    }

    @Test
    void pluginsSeeTheVersionsOfKafkasPoms() {
        assertSameVersions(tools, IN_POMS);
    }

    @Test
    void theReferenceRunsWithTheVersionsOfItsPoms() {
        assertSameVersions(reference, IN_POMS);
    }

    /** Otherwise an update of a codec would change the verdicts of both brokers, and no comparison would show it. */
    @Test
    void theReferenceRunsWithKafkasCodecs() {
        for (String codec : Set.of("lz4-java", "snappy-java", "zstd-jni")) {
            assertThat(reference).containsEntry(codec, IN_POMS.get(codec));
        }
    }

    /** Kafka's POMs do not name the libraries of its libraries, such as jackson-core. */
    @Test
    void pluginsSeeTheVersionsThatTheReferenceRunsWith() {
        assertSameVersions(tools, reference);
    }

    @Test
    void noSharedLibraryIsOlderThanKafkas() throws IOException {
        Map<String, String> ofBroker = versions(Installation.ottlaHome().resolve("lib"));
        for (String name : SHARED) {
            assertThat(numbers(ofBroker.get(name))).as(name).isGreaterThanOrEqualTo(numbers(IN_POMS.get(name)));
        }
    }

    private static Version numbers(String version) {
        return Version.parse(version.replace('-', '.'));
    }
}
