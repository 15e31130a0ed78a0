package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla move-check} says when its user may not see all topics. */
@Tag("long")
@Timeout(120)
class MoveCheckRightsTest {

    @Test
    void aHiddenTopicIsNotedUntilTheUserMayDescribeIt() throws Exception {
        var site = new MirrorSites.Site(Denials.SETTINGS, Map.of());
        try {
            site.create("secret", Map.of());
            Denials denials = new Denials(site.admin);
            denials.deny(ResourceType.TOPIC, "secret", AclOperation.DESCRIBE);
            assertThat(check(site)).contains("are not checked");

            denials.allowAll();
            assertThat(check(site)).isNotEmpty().doesNotContain("are not checked");
        } finally {
            site.close();
        }
    }

    private static String check(MirrorSites.Site site) {
        return CommandRun.of(MoveCheckProgram::new, "move-check", "--bootstrap-server", site.broker.bootstrapServers())
                .out();
    }
}
