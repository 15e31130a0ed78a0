package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("full")
@Timeout(120)
class DrainedBrokerTest {
    @Test
    void theFirstGroupGetsItsTopicOnTheOtherBrokers() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                        List.of(0, 0), (id, settings) -> settings.set("offsets.topic.num.partitions", "1"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(bytes, true, UTF_8);
            new BalanceProgram(out, out)
                    .run("drain", "2", "--apply", "--bootstrap-server=" + cluster.bootstrapServers());
            assertThat(bytes.toString(UTF_8)).contains("it stays empty");

            var offsets = admin.listConsumerGroupOffsets("first").partitionsToOffsetAndMetadata();

            assertThat(offsets.get()).isEmpty();
        }
    }

    @Test
    void aBrokerThatIsDownMayHoldSavedRecords() {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            String address = "--bootstrap-server=" + cluster.broker(1).bootstrapServers();
            cluster.stop(3);
            Await.until(() -> CommandRun.of(BalanceProgram::new, "drain", "3", "--apply", address)
                    .out()
                    .contains("It is not running"));

            CommandRun drain = CommandRun.of(BalanceProgram::new, "drain", "3", "--apply", address);
            CommandRun forced = CommandRun.of(BalanceProgram::new, "drain", "3", "--apply", "--force", address);

            assertThat(drain.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(drain.err()).contains("ottla salvage", "--force");
            assertThat(forced.exitCode()).as(forced.toString()).isZero();
        }
    }
}
