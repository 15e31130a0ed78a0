package io.ottla.artifacts;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** The built jars that a project gets from Maven. */
final class ShippedJars {
    static final Path BROKER = Checkout.root().resolve("broker/embed/jar/target/ottla-broker.jar");
    static final Path SCHEMA_FORMATS = of("extensions/schema-formats");
    static final Path JUNIT = of("junit/ottla-junit");
    static final Path JUNIT_SPRING = of("junit/ottla-junit-spring");

    private ShippedJars() {}

    private static Path of(String module) {
        Path target = Checkout.root().resolve(module).resolve("target");
        Properties built = new Properties();
        try (Reader text = Files.newBufferedReader(target.resolve("maven-archiver/pom.properties"))) {
            built.load(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return target.resolve(built.getProperty("artifactId") + "-" + built.getProperty("version") + ".jar");
    }
}
