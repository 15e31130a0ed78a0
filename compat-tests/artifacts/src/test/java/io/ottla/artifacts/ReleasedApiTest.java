package io.ottla.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that programs which were compiled against the former release still link with the jars that projects get.
 *
 * <p>The list has the types that the release's manual shows, and the types in their signatures. {@link #main} writes
 * the list of a new release, which replaces the old list.
 */
@Guarantee("stable-interfaces")
class ReleasedApiTest {
    private static final Path LIST =
            Checkout.root().resolve("compat-tests/artifacts/src/test/resources/release/api-1.4.0.txt");
    private static final List<Path> JARS = List.of(ShippedJars.BROKER, ShippedJars.JUNIT, ShippedJars.JUNIT_SPRING);

    private static final List<String> CALLED = List.of(
            "io.ottla.broker.Ottla",
            "io.ottla.broker.BrokerStartException",
            "io.ottla.broker.cluster.OttlaCluster",
            "io.ottla.broker.config.Settings",
            "io.ottla.broker.config.Settings$Builder",
            "io.ottla.broker.config.SettingsException",
            "io.ottla.junit.BootstrapServers",
            "io.ottla.junit.ClientProperties",
            "io.ottla.junit.OttlaExtension",
            "io.ottla.junit.OttlaTest",
            "io.ottla.junit.SchemaRegistryUrl",
            "io.ottla.junit.spring.EmbeddedCluster",
            "io.ottla.junit.spring.EmbeddedOttla",
            "io.ottla.junit.spring.OttlaEmbeddedKafkaBroker");

    /**
     * Writes the list of a release.
     *
     * @param arguments the file for the list, and the release's jars. Without jars, it takes those of this checkout
     */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        List<Path> given = Stream.of(arguments).skip(1).map(Path::of).toList();
        try (URLClassLoader project = projectWith(given.isEmpty() ? JARS : given)) {
            List<Class<?>> called = new ArrayList<>();
            for (String name : CALLED) {
                if (project.findResource(name.replace('.', '/') + ".class") != null) {
                    called.add(project.loadClass(name));
                }
            }
            new PublicApi(called, Set.of("io.ottla.broker.testing", "io.ottla.broker.metrics"))
                    .write(Path.of(arguments[0]));
        }
    }

    @Test
    void eachReleasedSignatureStillExists() throws IOException {
        try (URLClassLoader project = projectWith(JARS)) {
            assertThat(PublicApi.missing(project, LIST)).isEmpty();
        }
    }

    /** This module's class path has the project's own libraries, such as Spring, and no class of the product. */
    private static URLClassLoader projectWith(List<Path> jars) throws IOException {
        ClassLoader libraries = ReleasedApiTest.class.getClassLoader();
        assertThat(libraries.getResource("io/ottla/broker/Ottla.class")).isNull();
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), libraries);
    }
}
