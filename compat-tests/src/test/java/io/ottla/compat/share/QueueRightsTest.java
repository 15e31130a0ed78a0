package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fetching and acknowledging need the right to read the group and the topic, also within a session. */
class QueueRightsTest extends OnQueueBroker {
    @ParameterizedTest
    @CsvSource({"GROUP, GROUP_AUTHORIZATION_FAILED", "TOPIC, TOPIC_AUTHORIZATION_FAILED"})
    void aRefusedWorkerChangesNothing(ResourceType type, Errors refusal) {
        queue.append(1);
        RawWorker worker = queue.worker();
        worker.take();
        AclBinding denial = rule(type, AclOperation.READ, AclPermissionType.DENY);
        Clients.get(broker.admin()
                .createAcls(List.of(rule(type, AclOperation.ALL, AclPermissionType.ALLOW), denial))
                .all());

        Await.until(WorkQueue.SOON, refusal::name, () -> worker.errorOf(worker.fetch()) == refusal);
        queue.append(1);
        assertThat(worker.errorOf(worker.fetchAfter(0, 0, RawWorker.RELEASE))).isEqualTo(refusal);
        assertThat(worker.acknowledge(0, 0, RawWorker.RELEASE)).isEqualTo(refusal);

        Clients.get(broker.admin().deleteAcls(List.of(denial.toFilter())).all());
        Await.until(WorkQueue.SOON, () -> "the right", () -> worker.acknowledge(0, 0, RawWorker.ACCEPT) == Errors.NONE);
        assertThat(worker.take()).containsExactly("1-1 x1");
    }

    private AclBinding rule(ResourceType type, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, queue.name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }
}
