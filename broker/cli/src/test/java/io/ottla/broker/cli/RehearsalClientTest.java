package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the client of a {@link Rehearsal}, which runs brokers once to make later starts faster. When the leader of a
 * partition has stopped, the client must find the new leader.
 */
@Timeout(300)
@Tag("full")
class RehearsalClientTest {
    private static int useLeader(Ottla any) throws IOException {
        Endpoint endpoint = any.endpoints().getFirst();
        return RehearsalClient.useLeader(endpoint.host(), endpoint.port());
    }

    @Test
    void anotherBrokerIsUsedAfterTheLeaderHasStopped() throws IOException {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            int leader = useLeader(cluster.broker(1));
            Endpoint leaving = cluster.broker(leader).endpoints().getFirst();

            ErrorCode error =
                    RehearsalClient.writeUntilRefused(leaving.host(), leaving.port(), () -> cluster.stop(leader));

            assertThat(error).isIn(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NETWORK_EXCEPTION);
            assertThat(useLeader(cluster.anyBroker())).isNotEqualTo(leader);
        }
    }
}
