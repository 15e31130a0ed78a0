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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged broker has no classes of Kafka on its class path, and still runs plug-ins. */
class PackagedPluginsTest {
    @Test
    void aRequestPassesAnAuthorizerAndMeetsAPolicyThatAProviderHasSet(@TempDir Path folder) throws IOException {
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
            }
        }
    }

    /** Compiled here, since these tests have only Kafka's client on their class path. */
    private static void packSubclassOfKafkasAuthorizer(Path folder, Path jar) throws IOException {
        Path source = Files.writeString(
                folder.resolve("Subclass.java"),
                "public class Subclass extends org.apache.kafka.metadata.authorizer.StandardAuthorizer {}");
        try (Stream<Path> tools = Files.list(Installation.ottlaHome().resolve("tools"))) {
            String kafka = tools.map(Path::toString)
                    .filter(name -> name.matches(".*/kafka-(clients|metadata)-.*"))
                    .collect(Collectors.joining(File.pathSeparator));
            run("javac", "-proc:none", "-cp", kafka, source.toString());
        }
        run("jar", "cf", jar.toString(), "-C", folder.toString(), "Subclass.class");
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
