package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Accidents by a small mistake of an operator. Each returns the longest pause of writes afterwards. */
final class Slips {
    /** Several checks of the retention fall into this time. */
    private static final Duration CHECKS = Duration.ofSeconds(3);

    private Slips() {}

    /** Node 1 runs with 168 ms of retention in place of 168 hours. It follows, then leads, and is then corrected. */
    static Optional<Duration> retentionInWrongUnit(ThreeNodes nodes) throws Exception {
        TargetSettings right = nodes.node(1).settings();
        restartFirst(nodes, right.with("log.retention.ms", "168"));
        nodes.numbers().longestTimeToWrite(CHECKS);
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(CHECKS);
        nodes.operator().finds("default-differs", 1);
        restartFirst(nodes, right);
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        return pause;
    }

    /** The same value is set for the running node 1, which leads. */
    static Optional<Duration> retentionOfOneBroker(ThreeNodes nodes) throws Exception {
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        var edit = new AlterConfigOp(new ConfigEntry("log.retention.ms", "168"), AlterConfigOp.OpType.SET);
        nodes.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(edit)))
                .all()
                .get();
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(CHECKS);
        nodes.operator().finds("default-differs", 1);
        nodes.operator().runsCommandOf("default-differs");
        return pause;
    }

    /** Lets all nodes check their retention twice a second. */
    static boolean prepare(ThreeNodes nodes) {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(
                    id,
                    nodes.node(id)
                            .settings()
                            .with("log.initial.task.delay.ms", "0")
                            .with("log.retention.check.interval.ms", "500"));
        }
        return true;
    }

    private static void restartFirst(ThreeNodes nodes, TargetSettings settings) throws InterruptedException {
        nodes.stop(1);
        nodes.configure(1, settings);
        nodes.start(1);
        nodes.awaitInSync();
    }
}
