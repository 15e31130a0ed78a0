package io.ottla.broker.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.status.activity.ActivityField;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests who gets a broker's report, which names all its topics and groups. */
class ActivityQuestionTest {
    private final ActivityQuestion question =
            new ActivityQuestion(() -> CompletableFuture.completedFuture(ActivityField.WANTED));

    private record Only(Operation allowed) implements Access {
        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            return operation == allowed;
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return operation == allowed;
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            return operation == allowed;
        }

        @Override
        public Access of(Principal principal, InetAddress address, RequestHeader header) {
            return this;
        }
    }

    @Test
    void onlyABrokerGetsTheReport() {
        var ofUser = question.answer(ActivityField.WANTED, new Only(Operation.DESCRIBE));
        var ofBroker = question.answer(ActivityField.WANTED, new Only(Operation.CLUSTER_ACTION));

        assertThat(ofUser.join()).isEmpty();
        assertThat(ofBroker.join()).isNotEmpty();
    }
}
