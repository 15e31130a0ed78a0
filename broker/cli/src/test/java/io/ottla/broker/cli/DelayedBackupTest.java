package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the backup of records that are not yet due. */
@Tag("full")
@Timeout(120)
class DelayedBackupTest extends TwoBackupSites {
    private static final String DELAY = "ottla.delivery.delay.ms";
    private static final String RETRIES = "retries";

    @BeforeEach
    void sendRetries() throws Exception {
        old.site.create(RETRIES, Map.of(DELAY, "3600000"));
        old.site.send(RETRIES, "a", "b");
    }

    @Test
    void waitingRecordsComeBackAndStillWait() throws Exception {
        old.succeed("create");
        old.site.send(RETRIES, "c");
        assertThat(old.succeed("create")).doesNotContain("delayed");

        fresh.succeed("restore");

        assertThat(fresh.site.end(RETRIES)).isZero();
        fresh.site.configure(RETRIES, DELAY, "1");
        Await.until(() -> fresh.site.end(RETRIES) == 3);
        assertThat(fresh.read(RETRIES)).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aUserWithOnlyTheRightsOfAConsumerGetsNoWaitingRecordsAndAnIncompletePoint() throws Exception {
        new Denials(old.site.admin).deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE_CONFIGS);

        assertThat(old.fail("create")).contains("2 delayed records of retries");
        assertThat(old.succeed("list")).contains("INCOMPLETE");
        assertThat(fresh.fail("restore")).contains("--accept-incomplete");
        fresh.succeed("restore", "--topic", "orders");

        old.succeed("create", "--accept", "delayed,quotas,group-settings");
        assertThat(fresh.fail("restore", "--topic", RETRIES)).contains("2 delayed records");
        assertThat(fresh.succeed("restore", "--topic", RETRIES, "--accept", "delayed"))
                .contains("with 0 offsets");
    }
}
