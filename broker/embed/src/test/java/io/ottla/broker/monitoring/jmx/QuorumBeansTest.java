package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The series that dashboards for KRaft read, on running nodes. */
@Tag("full")
@Timeout(120)
@Isolated("sets a system property")
class QuorumBeansTest {
    private static final String PROPERTY = "ottla.jmx";

    @BeforeEach
    void turnOn() {
        System.setProperty(PROPERTY, "true");
    }

    @AfterEach
    void turnOff() {
        System.clearProperty(PROPERTY);
    }

    private static double read(String type, String attribute) throws JMException {
        Object value = ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName("kafka.server:type=" + type), attribute);
        return ((Number) value).doubleValue();
    }

    @Test
    void aSingleNodeAppendsAndAsksNobody() throws Exception {
        Ottla broker = Ottla.start();
        try (broker) {
            assertThat(read("raft-metrics", "current-vote")).isEqualTo(read("raft-metrics", "current-leader"));
            assertThat(read("raft-metrics", "append-records-rate")).isPositive();
            assertThat(read("raft-metrics", "fetch-records-rate")).isZero();
            assertThat(read("raft-metrics", "commit-latency-avg")).isPositive();
            assertThat(read("raft-channel-metrics", "request-total")).isZero();
        }
    }

    /** The node that has the beans may lead or follow. A leader has asked for votes, and a follower for records. */
    @Test
    void aNodeOfAClusterCountsItsRequests() throws Exception {
        OttlaCluster cluster = OttlaCluster.start(2);
        try (cluster) {
            double responses = read("raft-channel-metrics", "response-total");
            double requests = read("raft-channel-metrics", "request-total");
            assertThat(responses).isBetween(2.0, requests);
            // Each frame has a size and a correlation id.
            assertThat(read("raft-channel-metrics", "incoming-byte-total")).isGreaterThan(8 * responses);
            assertThat(read("raft-channel-metrics", "outgoing-byte-total")).isGreaterThan(8 * requests);
            assertThat(read("raft-metrics", "append-records-rate") + read("raft-metrics", "fetch-records-rate"))
                    .isPositive();
        }
    }
}
