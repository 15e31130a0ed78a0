package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the protection of a mirror costs it no record that its source keeps. */
@Tag("full")
@Timeout(120)
class ProtectedMirrorTest {
    private final MirrorSites sites = new MirrorSites();

    @BeforeEach
    void protectTheMirror() throws Exception {
        sites.source.create("users", Map.of("retention.ms", "3600000"));
        sites.succeed("start", "old", "--topics", "users");
        sites.awaitCopy("users");
        sites.mirror.configure("users", "ottla.deletion.protection.enabled", "true");
        awaitCopyOf("ottla.deletion.protection.enabled", "true");
    }

    @AfterEach
    void end() {
        sites.close();
    }

    /** With the policy {@code delete}, the mirror would expire live keys, and would not notice a missed tombstone. */
    @Test
    void theMirrorFollowsASourceThatTurnsToCompaction() throws Exception {
        change("cleanup.policy", "compact");

        sites.succeed("promote", "old", "--dry-run");

        awaitCopyOf("cleanup.policy", "compact");
    }

    @Test
    void aRefusedLimitHoldsBackNoOtherLimitAndNoPolicy() throws Exception {
        change("retention.bytes", "1000000");
        change("retention.ms", "7200000");
        change("cleanup.policy", "compact,delete");

        assertThat(sites.run("promote", "old", "--dry-run").err()).contains("--accept topic-settings:users");

        awaitCopyOf("retention.ms", "7200000");
        awaitCopyOf("cleanup.policy", "compact,delete");
        assertThat(sites.mirror.config("users", "retention.bytes")).isEqualTo("-1");
    }

    private void change(String key, String value) throws Exception {
        sites.source.configure("users", key, value);
        Await.until(() -> sites.source.config("users", key).equals(value));
    }

    private void awaitCopyOf(String key, String value) {
        Await.until(() -> sites.mirror.config("users", key).equals(value));
    }
}
