package io.ottla.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/** Tests that a project gets no file and no dependency that could replace one of its own. */
class NothingLeaksTest {
    @Test
    void eachFileOfTheJarHasANameOfOttla() throws IOException {
        String own = ".*/|io/ottla/.*|META-INF/(MANIFEST.MF|LICENSE|NOTICE|licenses/.*|services/io.ottla.*)";
        try (JarFile jar = new JarFile(Application.JAR.toFile())) {
            List<String> names = jar.stream().map(JarEntry::getName).toList();

            assertThat(names).filteredOn(name -> !name.matches(own)).isEmpty();
            assertThat(names)
                    .contains(
                            "io/ottla/broker/Ottla.class",
                            "META-INF/LICENSE",
                            "META-INF/NOTICE",
                            "META-INF/licenses/libraries");
            assertThat(jar.getManifest().getMainAttributes().getValue("Implementation-Version"))
                    .isNotBlank();
        }
    }

    @Test
    void theNoticeNamesEachLibrary() throws IOException {
        try (JarFile jar = new JarFile(Application.JAR.toFile())) {
            List<String> libraries = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.matches("io/ottla/shaded/.*class"))
                    .map(name -> name.replaceFirst("io/ottla/shaded/\\w+/(google/)?(\\w+).*", "$2"))
                    .distinct()
                    .toList();

            assertThat(jar.getInputStream(jar.getEntry("META-INF/licenses/NOTICE")))
                    .asString(UTF_8)
                    .contains(libraries);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".",
                "broker/embed/jar",
                "extensions/s3",
                "extensions/schema-formats",
                "junit/ottla-junit",
                "junit/ottla-junit-spring"
            })
    void theArtifactsBringOnlyEachOther(String module) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Path.of("../../..", module, "pom.xml").toFile());
        String inherited =
                "/project/dependencies/*[not(optional='true' or scope='test' or scope='provided')]/artifactId";

        Iterable<Node> names =
                XPathFactory.newInstance().newXPath().evaluateExpression(inherited, pom, XPathNodes.class);

        assertThat(names).map(Node::getTextContent).isSubsetOf("ottla-broker", "ottla-schema-formats", "ottla-junit");
    }
}
