package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumInfo.Activity;
import io.ottla.controller.raft.Role;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import javax.management.JMException;
import org.junit.jupiter.api.Test;

class RaftBeanTest {
    private static final String RAFT = "kafka.server:type=raft-metrics";

    private final ShownBeans beans = new ShownBeans();
    private Activity totals = new Activity(0, 0, 0, 0);

    private QuorumInfo quorum() {
        var own = new QuorumInfo.Own(Role.Kind.FOLLOWER, true, OptionalInt.of(2), 0, totals);
        return new QuorumInfo(OptionalInt.of(2), 1, OptionalLong.empty(), List.of(), List.of(), List.of(), false, own);
    }

    @Test
    void ratesAndTheLatencyCoverTheLastMinute() throws JMException {
        beans.registry.add(() -> List.of(new RaftBean(this::quorum, beans.registry.clockNs()).bean()));
        totals = new Activity(999, 999, 9, 999_000_000);
        beans.passSeconds(100);
        assertThat((double) beans.read(RAFT, "commit-latency-avg")).isNaN();

        totals = new Activity(999 + 120, 999 + 30, 9 + 2, 999_000_000 + 5_000_000);
        beans.passSeconds(55);

        assertThat(beans.read(RAFT, "append-records-rate")).isEqualTo(2.0);
        assertThat(beans.read(RAFT, "fetch-records-rate")).isEqualTo(0.5);
        assertThat(beans.read(RAFT, "commit-latency-avg")).isEqualTo(2.5);
    }
}
