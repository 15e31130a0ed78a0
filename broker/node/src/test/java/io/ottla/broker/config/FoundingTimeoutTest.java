package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.raft.RaftTimeouts;
import org.junit.jupiter.api.Test;

class FoundingTimeoutTest {
    @Test
    void theLongestTimeoutReachesTheQuorum() {
        NodeConfig settings = NodeConfigs.builder()
                .set(RaftTimeouts.FOUNDING_KEY, String.valueOf(Long.MAX_VALUE))
                .build();

        assertThat(settings.controller().quorum().joining().timeouts().foundingMs())
                .isEqualTo(Long.MAX_VALUE);
    }
}
