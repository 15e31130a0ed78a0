package io.ottla.broker.security.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.LetterTopics;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for topics of dead letters, on top of another authorizer's answers. */
class LetterAuthorizerTest {
    /** @param rights each as "OPERATION name" */
    private record Granted(List<String> rights) implements Access {
        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            return rights.contains(operation + " " + name);
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return may(operation, kind, name);
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            return false;
        }

        @Override
        public Access of(Principal principal, InetAddress address, RequestHeader header) {
            return this;
        }
    }

    /** Asks as the controller does for a forwarded request. */
    private static boolean may(Operation operation, String topic, String... rights) {
        return new LetterAuthorizer(
                        (principal, connection, api) -> new Granted(List.of(rights)),
                        () -> ClusterImage.empty("cluster"))
                .accessOf(null, null, null)
                .of(null, null, null)
                .may(operation, ResourceKind.TOPIC, topic);
    }

    @Test
    void brokersWriteLettersWithoutRightsOnTheirTopics() {
        String broker = "CLUSTER_ACTION " + ResourceKind.CLUSTER_NAME;

        assertThat(List.of(Operation.CREATE, Operation.ALTER_CONFIGS, Operation.WRITE))
                .allMatch(operation -> may(operation, "dlq.of.jobs", broker))
                .noneMatch(operation -> may(operation, "dlq.jobs", broker));
        assertThat(may(Operation.READ, "dlq.of.jobs", broker)).isFalse();
    }

    @Test
    void lettersOfLettersNeedTheFirstSource() {
        String topic = "dlq.of.dlq.of.jobs";

        assertThat(may(Operation.READ, topic, "READ " + topic, "READ dlq.of.jobs"))
                .isFalse();
        assertThat(may(Operation.READ, topic, "READ " + topic, "READ dlq.of.jobs", "READ jobs"))
                .isTrue();
    }

    @Test
    void lettersOfAnUnknownSourceAreLeftToAdministrators() {
        String topic = LetterTopics.of("x".repeat(249), TopicsImage.EMPTY);

        assertThat(may(Operation.READ, topic, "READ " + topic)).isFalse();
        assertThat(may(Operation.READ, topic, "READ " + topic, "ALTER " + ResourceKind.CLUSTER_NAME))
                .isTrue();
    }

    @Test
    void aUserFromWhomTheSourceIsHiddenCannotDeleteItsLetters() {
        assertThat(may(Operation.DELETE, "dlq.of.jobs", "DELETE dlq.of.jobs")).isFalse();
        assertThat(may(Operation.DELETE, "dlq.of.jobs", "DELETE dlq.of.jobs", "DESCRIBE jobs"))
                .isTrue();
    }
}
