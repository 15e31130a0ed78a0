package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BackupMark;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster that refuses the mark of a point cannot warn when the backup gets old. */
@Timeout(120)
class BackupMarkTest extends TwoBackupSites {
    @BeforeEach
    void refuseTheMark() throws Exception {
        new Denials(old.site.admin).deny(ResourceType.GROUP, BackupMark.GROUP, AclOperation.READ);
    }

    @Test
    void theRunFailsButItsPointIsComplete() throws Exception {
        assertThat(old.fail("create")).contains("cannot watch the age", "--accept unwatched");

        old.succeed("list", "--max-age", "1h");
    }

    @Test
    void theOperatorCanAcceptIt() {
        old.succeed("create", "--accept", "unwatched");
    }
}
