package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the mirror of records that are not yet due. */
@Tag("full")
@Timeout(120)
class DelayedMirrorTest {
    private static final String DELAY = "ottla.delivery.delay.ms";
    private static final String RETRIES = "retries";

    private final MirrorSites sites = new MirrorSites(Denials.SETTINGS, Map.of(), Map.of());

    @BeforeEach
    void sendRetries() throws Exception {
        sites.source.create(RETRIES, Map.of(DELAY, "86400000"));
        sites.source.send(RETRIES, "a", "b");
    }

    @AfterEach
    void end() {
        sites.close();
    }

    private void startAndAwait(long endOffset) {
        sites.succeed("start", "old", "--topics", RETRIES);
        Await.until(() -> sites.succeed("status", "--json").matches("(?s).*\"endOffset\": ?" + endOffset + ",.*"));
    }

    private void takeRightAway() throws Exception {
        new Denials(sites.source.admin).deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE_CONFIGS);
    }

    private Instant failOver() {
        String out = sites.succeed("promote", "old", "--now");
        return Instant.parse(out.replaceFirst("(?s).*complete up to (\\S+Z).*", "$1"));
    }

    private void assertStillWaiting(String... records) throws Exception {
        assertThat(sites.mirror.end(RETRIES)).isZero();
        sites.mirror.configure(RETRIES, DELAY, "1");
        Await.until(() -> sites.mirror.end(RETRIES) == records.length);
        assertThat(sites.mirror.read(RETRIES, "worker")).containsExactly(records);
    }

    @Test
    void aFailoverKeepsTheWaitingRecords() throws Exception {
        startAndAwait(2);
        sites.source.send(RETRIES, "c");
        startAndAwait(3);

        assertThat(failOver()).isAfter(Instant.now().minusSeconds(3_600));

        assertStillWaiting("0=a", "1=b", "2=c");
    }

    @Test
    void aPlannedPromotionDoesNotWaitUntilTheRecordsAreDue() throws Exception {
        startAndAwait(2);

        sites.succeed("promote", "old", "--quiet-seconds", "0");

        assertStillWaiting("0=a", "1=b");
    }

    @Test
    void aTopicThatGetsItsDelayLaterFollows() throws Exception {
        sites.source.create("plain", Map.of());
        sites.succeed("start", "old", "--topics", "retries|plain");
        sites.source.configure("plain", DELAY, "86400000");
        Await.until(() -> sites.source.config("plain", DELAY).equals("86400000"));
        sites.source.send("plain", "a");

        sites.succeed("promote", "old", "--quiet-seconds", "0");

        assertThat(sites.mirror.end("plain")).isZero();
        assertThat(sites.mirror.send("plain", "b")).isOne();
    }

    @Test
    void aReversalComparesRecordsThatAreNotYetDue() throws Exception {
        try (var both = MirrorSites.bothWays(Map.of())) {
            both.source.create(RETRIES, Map.of(DELAY, "86400000"));
            both.source.send(RETRIES, "a", "b");
            both.succeed("start", "old", "--topics", RETRIES);
            both.succeed("promote", "old", "--quiet-seconds", "0");

            CommandRun run = MirrorSites.runAt(both.source, "reverse", "new", "--topics", RETRIES);

            assertThat(run.out()).contains("lacks none");
            assertThat(run.exitCode()).as(run.toString()).isZero();
        }
    }

    @Test
    void aStartNeedsTheRightToWaitingRecords() throws Exception {
        takeRightAway();

        CommandRun run = sites.run("start", "old", "--topics", RETRIES);

        assertThat(run.err()).contains("nothing was changed", "not yet due", "DescribeConfigs on the cluster");
    }

    @Test
    void aLostRightIsAProblemAndTheLossBeginsOneDelayEarlier() throws Exception {
        startAndAwait(2);
        takeRightAway();

        Await.until(() -> sites.succeed("status").contains("not yet due"));
        Await.until(() -> sites.succeed("status", "--json").matches("(?s).*\"copiesWaiting\": ?false.*"));
        sites.source.send(RETRIES, "hidden");

        assertThat(failOver()).isBefore(Instant.now().minusSeconds(86_400));
        assertStillWaiting("0=a", "1=b");
    }
}
