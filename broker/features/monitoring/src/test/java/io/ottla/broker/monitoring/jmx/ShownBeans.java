package io.ottla.broker.monitoring.jmx;

import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/** For tests: a registry with an MBean server of its own, on the test's thread and in virtual time. */
final class ShownBeans {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private long nowNs;

    final Registry registry = new Registry(server, Runnable::run, () -> nowNs);

    void passSeconds(int seconds) {
        for (int i = 0; i < seconds / Ticking.PERIOD_S; i++) {
            nowNs += TimeUnit.SECONDS.toNanos(Ticking.PERIOD_S);
            registry.tick();
        }
    }

    Object read(String name, String attribute) throws JMException {
        return server.getAttribute(new ObjectName(name), attribute);
    }

    List<String> names(String pattern) throws JMException {
        return server.queryNames(new ObjectName(pattern), null).stream()
                .map(ObjectName::toString)
                .toList();
    }
}
