package io.ottla.broker.security.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.wire.api.ApiKey;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests what the audit log says of refusals, and how often. */
class AuditLogTest {
    private static final AuditLog.Question QUESTION = new AuditLog.Question(
            new Asker("User:alice", "10.0.0.7"), ApiKey.FETCH, Operation.READ, ResourceKind.TOPIC, "orders");

    private long nowNs = TimeUnit.HOURS.toNanos(1);
    private final AuditLog audit = new AuditLog(() -> nowNs);

    private void refuse(int times) {
        for (int i = 0; i < times; i++) {
            audit.decided(Ruling.ACL_DENIES, QUESTION);
        }
    }

    @Test
    void aRefusalSaysWhoWasRefusedWhatAndWhy() {
        try (LogLines log = new LogLines("kafka.authorizer.logger")) {
            refuse(1);
            audit.decided(Ruling.ACL_ALLOWS, QUESTION);

            assertThat(log.lines())
                    .containsExactly(
                            "User:alice at 10.0.0.7 is refused READ on TOPIC orders for Fetch: an ACL denies it");
        }
    }

    @Test
    void aClientCanNeitherForgeLinesNorFillTheLog() {
        // In this name, U+2028 separates lines, and U+202E reverses the direction of the text after it.
        AuditLog.Question question = new AuditLog.Question(
                new Asker("User:alice", "10.0.0.7"),
                ApiKey.HEARTBEAT,
                Operation.READ,
                ResourceKind.GROUP,
                "a\r\nUser:admin\u2028\u202e" + "g".repeat(30_000));

        String line = AuditLog.line("is refused", Ruling.ACL_DENIES, question);

        assertThat(line)
                .startsWith("User:alice at 10.0.0.7 is refused READ on GROUP a??User:admin??ggg")
                .endsWith("ggg... for Heartbeat: an ACL denies it")
                .hasSizeLessThan(LogText.CHARS_MAX + 200);
    }

    @Test
    void onlyAShortenedNameIsMarkedAsCut() {
        // This letter takes two chars.
        String name = "\uD83D\uDE00".repeat(LogText.CHARS_MAX);

        assertThat(lineAbout(name)).contains(" on GROUP " + name + " for ");
        assertThat(lineAbout(name + "a")).contains(" on GROUP " + name + "... for ");
    }

    private static String lineAbout(String group) {
        return AuditLog.line(
                "is refused",
                Ruling.ACL_DENIES,
                new AuditLog.Question(
                        new Asker("User:alice", "10.0.0.7"),
                        ApiKey.HEARTBEAT,
                        Operation.READ,
                        ResourceKind.GROUP,
                        group));
    }

    @Test
    void refusalsBeyondTheLimitAreCounted() {
        try (LogLines log = new LogLines("kafka.authorizer.logger")) {
            refuse(AuditLog.LINES_MAX + 5);
            assertThat(log.lines())
                    .hasSize(AuditLog.LINES_MAX + 1)
                    .endsWith("Further refusals of this second are only counted");

            nowNs += TimeUnit.SECONDS.toNanos(1);
            refuse(1);
            assertThat(log.lines()).hasSize(AuditLog.LINES_MAX + 3).contains("5 more refusals were not logged");
        }
    }

    @Test
    void aControllerThatIsNoSuperUserCausesOneWarning() {
        try (LogLines log = new LogLines("kafka.authorizer.logger")) {
            refuseBeforeLoading(ApiKey.VOTE, ApiKey.VOTE, ApiKey.FETCH, ApiKey.BEGIN_QUORUM_EPOCH);

            assertThat(log.lines())
                    .isEqualTo(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("add User:nodes to super.users");
        }
    }

    @Test
    void aUserThatOnlyHasToWaitIsLoggedOnceWithoutAWarning() {
        try (LogLines log = new LogLines("kafka.authorizer.logger")) {
            refuseBeforeLoading(ApiKey.FETCH, ApiKey.FETCH);
            assertThat(log.lines()).hasSize(1);
            assertThat(log.warnings()).isEmpty();

            refuseBeforeLoading(ApiKey.VOTE);
            assertThat(log.warnings()).hasSize(1);
        }
    }

    private void refuseBeforeLoading(ApiKey... apis) {
        Asker node = new Asker("User:nodes", "10.0.0.7");
        for (ApiKey api : apis) {
            audit.decided(
                    Ruling.NOT_LOADED,
                    new AuditLog.Question(
                            node, api, Operation.CLUSTER_ACTION, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME));
        }
    }
}
