package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.SecureTarget;
import io.ottla.compat.SecureTarget.Access;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the advice of commands that cannot connect, and what their probes leave in {@code ottla status}. */
class CommandAdviceTest {
    @TempDir
    private Path folder;

    private ToolResult ottla(String line) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-u",
                "OTTLA_PROFILE",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CONFIG_HOME=" + folder,
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(line.split(" ", -1)));
        return ToolProcess.run(command, null, Duration.ofMinutes(5));
    }

    @Test
    void aProbeLeavesOnlyTheNoteAboutTheClientsMistake() throws IOException {
        try (SecureTarget secure = SecureTarget.start(TargetKind.OTTLA)) {
            Path file = folder.resolve("tls.properties");
            Properties settings = new Properties();
            settings.putAll(secure.clientSettings(Access.TLS));
            try (OutputStream out = Files.newOutputStream(file)) {
                settings.store(out, null);
            }
            String withTls = " --command-config " + file + " --bootstrap-server ";
            String status = "status --json" + withTls + secure.bootstrap(Access.TLS);

            ottla("consume --topic t --timeout-ms 1" + withTls + secure.bootstrap(Access.MUTUAL_TLS));
            assertThat(ottla("topics --list" + withTls + secure.bootstrap(Access.SCRAM))
                            .errors())
                    .contains("wants a login");
            assertThat(ottla(status).text())
                    .contains("client-certificate", "login-missing")
                    .doesNotContain("login-mechanism", "tls-missing");

            assertThat(ottla("topics --list --bootstrap-server " + secure.bootstrap(Access.SCRAM))
                            .errors())
                    .contains("wants TLS");
            assertThat(ottla(status).text()).contains("tls-missing").doesNotContain("broker-certificate", "tls-failed");
        }
    }

    @Test
    void theHelpOfTopicsBeginsWithTheShortForms() {
        ToolResult help = ottla("help topics");

        assertThat(help.text()).startsWith("Usage: ottla topics create NAME");
        assertThat(help.text() + help.errors()).contains("--replica-assignment");
        assertThat(ottla("kafka-topics --help").text()).doesNotContain("ottla topics");
    }

    @Test
    void theHelpNamesEachShortForm() {
        for (String command : List.of("topics", "groups")) {
            List<String> forms = ottla("__names steps " + command)
                    .text()
                    .lines()
                    .map(step -> "ottla " + command + " " + step)
                    .toList();

            assertThat(forms).isNotEmpty();
            assertThat(ottla("help " + command).text()).contains(forms);
        }
    }
}
