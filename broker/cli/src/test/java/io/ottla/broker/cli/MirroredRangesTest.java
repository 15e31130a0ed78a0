package io.ottla.broker.cli;

import static io.ottla.broker.cli.RangeSites.GUARDED;
import static io.ottla.broker.cli.RangeSites.TOPIC;
import static io.ottla.broker.cli.RangeSites.aclsOf;
import static io.ottla.broker.cli.RangeSites.denial;
import static io.ottla.broker.cli.RangeSites.grant;
import static io.ottla.broker.cli.RangeSites.store;
import static io.ottla.broker.cli.RangeSites.withoutRanges;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ottla mirror start --acls} with address ranges and with invalid hosts. */
@Tag("full")
@Timeout(120)
class MirroredRangesTest {
    @TempDir
    private Path folder;

    private static final String[] START = {"start", "old", "--topics", TOPIC + ".*", "--acls"};

    @Test
    void aTargetWithoutRangesRefusesBeforeAnyChange() throws Exception {
        try (MirrorSites sites = new MirrorSites(GUARDED, Map.of(), withoutRanges(folder, GUARDED))) {
            sites.source.create(TOPIC, Map.of());
            store(sites.source.broker, denial("10.0.0.0/8"), grant("*"));

            assertThat(sites.run(START).err()).contains("nothing was changed", "10.0.0.0/8", "4.4-IV1");
        }
    }

    @Test
    void grantsAndTheirTopicWaitForADenialThatTheTargetRefuses() throws Exception {
        try (MirrorSites sites = new MirrorSites(GUARDED, Map.of(), withoutRanges(folder, GUARDED))) {
            sites.succeed(START);
            store(sites.source.broker, denial("10.0.0.0/8"), grant("*"));
            sites.source.create(TOPIC, Map.of());

            Await.until(() -> sites.run("status").toString().contains("10.0.0.0/8 needs metadata.version"));

            assertThat(aclsOf(sites.mirror.broker)).isEmpty();
            assertThat(sites.mirror.admin.listTopics().names().get()).doesNotContain(TOPIC);
        }
    }

    @Test
    void allHostsOfAnOlderSourceAreCopiedWithWarnings() throws Exception {
        Acl[] acls = {denial("10.0.0.0/33"), grant(""), grant("10.0.0.0/8"), grant("192.0.2.1")};
        try (MirrorSites sites = new MirrorSites(withoutRanges(folder, GUARDED), Map.of(), GUARDED)) {
            sites.source.create(TOPIC, Map.of());
            store(sites.source.broker, acls);

            assertThat(sites.succeed(START))
                    .contains("but take effect here: '10.0.0.0/8'.", "deny nothing here: '', '10.0.0.0/33'.");
            assertThat(aclsOf(sites.mirror.broker)).containsExactlyInAnyOrder(acls);
        }
    }
}
