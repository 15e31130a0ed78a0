package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.node.Traffic;
import java.lang.management.ManagementFactory;
import java.util.Set;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("full")
@Timeout(120)
@Isolated("sets a system property")
class SeveralNodesTest {
    private static final String PROPERTY = "ottla.jmx";

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();

    @AfterEach
    void turnOff() {
        System.clearProperty(PROPERTY);
    }

    private Set<ObjectName> beans() throws JMException {
        return server.queryNames(new ObjectName("kafka.server:*"), null);
    }

    private Object messagesIn() throws JMException {
        return server.getAttribute(
                new ObjectName("kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec"), "Count");
    }

    @Test
    void anEmbeddedBrokerHasNoBeansByDefault() throws Exception {
        try (Ottla broker = Ottla.start()) {
            Traffic.produce(broker);
            assertThat(beans()).isEmpty();
        }
    }

    @Test
    void theFirstBrokerHasTheNamesUntilItStops() throws Exception {
        System.setProperty(PROPERTY, "true");
        try (Ottla first = Ottla.start()) {
            try (Ottla second = Ottla.start()) {
                Traffic.produce(second);
            }
            assertThat(messagesIn()).isEqualTo(0L);
            Traffic.produce(first);
            assertThat(messagesIn()).isEqualTo(1L);
        }
        assertThat(beans()).isEmpty();
    }
}
