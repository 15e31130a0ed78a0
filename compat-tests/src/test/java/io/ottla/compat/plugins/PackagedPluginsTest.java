package io.ottla.compat.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged broker has no classes of Kafka on its class path, and still runs plug-ins. */
class PackagedPluginsTest {
    @Test
    void aRequestPassesAnAuthorizerAndMeetsAPolicyThatAProviderHasSet(@TempDir Path folder) throws Exception {
        TargetSettings settings = TargetSettings.in(folder)
                .with("authorizer.class.name", "Subclass")
                .with("super.users", "User:ANONYMOUS");
        TeamJar.write(settings.pluginFolder());
        packSubclassOfKafkasAuthorizer(folder, settings.pluginFolder().resolve("authorizer.jar"));
        for (Map.Entry<String, String> key : TeamJar.POLICY_FROM_VAULT.entrySet()) {
            settings = settings.with(key.getKey(), key.getValue());
        }
        try (Target target = TargetKind.OTTLA.create(settings)) {
            target.start();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
                assertThatThrownBy(admin.createTopics(List.of(new NewTopic("no-go", 2, (short) 1)))
                                .all()::get)
                        .hasRootCauseMessage("2 1 null {}");
                admin.createTopics(List.of(
                                new NewTopic("packed", 1, (short) 1).configs(Map.of("compression.type", "zstd"))))
                        .all()
                        .get();
            }
            // The authorizer has loaded the native code of zstd, and now the broker needs it.
            Map<String, Object> client = Map.of("bootstrap.servers", target.bootstrap());
            try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("packed", "a")).get();
            }
        }
    }

    /**
     * Compiled here, since these tests have only Kafka's client on their class path. The jar is on CLASSPATH, and brings
     * its own version of a library that Kafka has.
     */
    private static void packSubclassOfKafkasAuthorizer(Path folder, Path jar) throws IOException {
        Path source = Files.writeString(folder.resolve("Subclass.java"), """
                public class Subclass extends org.apache.kafka.metadata.authorizer.StandardAuthorizer {
                    final byte[] packed = com.github.luben.zstd.Zstd.compress(joptsimple.OptionParser.newer());
                }""");
        Path library = Files.writeString(
                folder.resolve("OptionParser.java"),
                "package joptsimple; public class OptionParser { public static byte[] newer() { return new byte[1]; } }");
        try (Stream<Path> tools = Files.list(Installation.ottlaHome().resolve("tools"))) {
            String kafka = tools.map(Path::toString)
                    .filter(name -> name.matches(".*/(kafka-clients|kafka-metadata|zstd)-.*"))
                    .collect(Collectors.joining(File.pathSeparator));
            run("javac", "-proc:none", "-cp", kafka, "-d", folder + "/classes", source.toString(), library.toString());
        }
        run("jar", "cf", jar.toString(), "-C", folder + "/classes", ".");
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
