package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the distribution has only known jars, and that the broker has no classes of Kafka. When you add a jar,
 * name it here and in {@code docs/dependencies.md}.
 */
@Tag("quick")
class DistributionTest {
    private static final List<String> CODECS = List.of("lz4-java", "snappy-java", "zstd-jni");

    private static final List<String> NAMED = List.of(
            "ottla-(wire|storage|schemas|controller|plugin-bridge|broker|program)",
            "ottla-broker-(text|metrics|shard|refusal|net|security|peer|data|control|coordinator|api|config|part)",
            "ottla-broker-(plugins|schemas|tier|status|mirror|provision|monitoring|console|node|embed)",
            "ottla-broker-(bin|letters|rest)",
            "netty-(handler|transport|transport-native-unix-common|buffer|common|codec-base|codec-http|resolver)",
            "netty-tcnative-classes",
            "jctools-core",
            "pcollections",
            "protobuf-javalite",
            "jose4j",
            "jackson-core",
            "commons-io",
            "bc(pkix|prov|util)-jdk18on",
            "oauth2-oidc-sdk|nimbus-jose-jwt|lang-tag|content-type|json-smart|accessors-smart|asm",
            "snakeyaml-engine",
            "re2j",
            String.join("|", CODECS),
            "prometheus-metrics-(exposition-textformats|model|config)",
            "slf4j-api",
            "logback-(classic|core)",
            "picocli");

    /** The jars in the folder {@code demo}. */
    private static final List<String> NAMED_FOR_THE_DEMO = List.of(
            "ottla-demo", "kafka-(clients|streams)", String.join("|", CODECS), "slf4j-api", "logback-(classic|core)");

    /** The jars in the folder {@code tools}, for Kafka's command line tools. */
    private static final List<String> NAMED_FOR_THE_TOOLS = List.of(
            "kafka(_2\\.13|-[a-z-]+)",
            "scala-(library|logging_2\\.13)",
            "jackson-[a-z0-9-]+",
            "jopt-simple",
            "argparse4j",
            "re2j",
            "metrics-core",
            "commons-(io|validator)",
            "pcollections",
            "jose4j",
            String.join("|", CODECS),
            "log4j-(api|to-slf4j)",
            "slf4j-(api|simple)",
            "picocli",
            "fastcsv",
            "ottla-(tools|broker-text)");

    /** The jars in the folder {@code s3}: the AWS SDK and its client for HTTP. */
    private static final List<String> NAMED_FOR_S3 = List.of(
            "ottla-s3",
            "annotations|apache5-client|arns|auth|aws-.*|checksums",
            ".*-spi|(crt|protocol|sdk)-core|eventstream|http-auth.*",
            "json-utils|profiles|regions|retries|s3|sts|utils.*",
            "third-party-jackson-core",
            "httpclient5|httpcore5(-h2)?|reactive-streams");

    @Test
    void everyJarIsDocumented() throws IOException {
        assertNamesMatch(jars("lib"), NAMED);
        assertNamesMatch(jars("s3"), NAMED_FOR_S3);
        assertNamesMatch(jars("schemas"), List.of("ottla-schema-formats"));
        assertNamesMatch(jars("demo"), NAMED_FOR_THE_DEMO);
        assertNamesMatch(jars("tools"), NAMED_FOR_THE_TOOLS);
    }

    private static void assertNamesMatch(List<Path> jars, List<String> names) {
        String named = "(" + String.join("|", names) + ")-[0-9].*\\.jar";
        assertThat(jars)
                .isNotEmpty()
                .allSatisfy(jar -> assertThat(jar.getFileName().toString()).matches(named));
    }

    /** Any other file could clash with one of the broker, or of a project that embeds it. */
    @Test
    void theFormatsOfSchemasKeepTheirLibrariesInTheirOwnPackage() throws IOException {
        String own = ".*/|io/ottla/formats/.*|META-INF/([A-Z.]+|licenses/.*|maven/io.ottla/.*|services/io.ottla.*)";
        try (JarFile opened = new JarFile(jars("schemas").getFirst().toFile())) {
            assertThat(opened.stream().map(Object::toString))
                    .contains("io/ottla/formats/shaded/avro/Schema.class")
                    .allMatch(entry -> entry.matches(own));
        }
    }

    /** A client cannot choose the compression of the records that it reads. */
    @Test
    void everyProgramHasAllCodecs() throws IOException {
        for (String folder : List.of("lib", "demo", "tools")) {
            assertThat(jars(folder).toString()).contains(CODECS);
        }
    }

    @Test
    void boringSslIsUnpackedForBothPlatforms() {
        for (String platform : List.of("x86_64", "aarch64")) {
            assertThat(Installation.ottlaHome().resolve(Path.of("native", platform, "libnetty_tcnative.so")))
                    .isNotEmptyFile();
        }
    }

    @Test
    void theBrokerHasNoClassesOfKafka() throws IOException {
        for (Path jar : jars("lib")) {
            // That jar has Ottla's own class kafka.Kafka.
            String ofKafka = jar.getFileName().toString().startsWith("ottla-program-")
                    ? "org/apache/kafka/.*"
                    : "(org/apache/)?kafka/.*";
            try (JarFile opened = new JarFile(jar.toFile())) {
                assertThat(opened.stream().map(Object::toString))
                        .as(jar.toString())
                        .noneMatch(entry -> entry.matches(ofKafka));
            }
        }
    }

    /** {@code bin/ottla} starts Kafka's tools by their class names. A new version of Kafka may change these names. */
    @Test
    void everyListedToolIsInTheJars() throws IOException {
        Set<String> classes = new TreeSet<>();
        for (Path jar : jars("tools")) {
            try (JarFile opened = new JarFile(jar.toFile())) {
                opened.stream().forEach(entry -> classes.add(entry.getName()));
            }
        }
        Path list = Installation.ottlaHome().resolve(Path.of("tools", "classes"));
        List<String> expected = Files.readAllLines(list).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\\s+", -1)[1].replace('.', '/') + ".class")
                .toList();
        assertThat(expected).isNotEmpty();
        assertThat(classes).containsAll(expected);
    }

    private static List<Path> jars(String folder) throws IOException {
        try (Stream<Path> files = Files.list(Installation.ottlaHome().resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }
}
