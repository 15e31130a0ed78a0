package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class BalanceLoginTest {
    @Test
    void anAdvisedCommandRepeatsTheClientSettings(@TempDir Path folder) throws Exception {
        Path login = Files.writeString(folder.resolve("my admin.properties"), "security.protocol=PLAINTEXT");
        try (OttlaCluster cluster =
                OttlaCluster.start(List.of(0), (id, settings) -> settings.set("cordoned.log.dirs", "*"))) {
            String servers = cluster.bootstrapServers();

            CommandRun run = CommandRun.of(
                    BalanceProgram::new, "balance", "--bootstrap-server=" + servers, "--command-config=" + login);

            assertThat(run.out())
                    .contains("ottla configs --bootstrap-server " + servers + " --command-config '" + login
                            + "' --alter --broker 1 ");

            // A name that looks like the options stays as it is.
            String name = "--bootstrap-server " + servers;
            CommandRun wrong = CommandRun.of(
                    BalanceProgram::new,
                    "balance",
                    "--replicas=2",
                    "--topic=" + name,
                    "--bootstrap-server=" + servers,
                    "--command-config=" + login);
            assertThat(wrong.err()).contains("there is no topic '" + name + "';");
        }
    }
}
