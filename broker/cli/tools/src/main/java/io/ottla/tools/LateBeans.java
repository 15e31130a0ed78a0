package io.ottla.tools;

import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Delays the creation of the JVM's registry of management beans until something reads from it. Each Kafka client
 * registers beans. Without the delay, the JVM would first describe all of its own beans, which slows down the start of
 * a tool. Selected by {@code bin/ottla}.
 */
public final class LateBeans extends MBeanServerBuilder {
    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        return new LateBeanServer(() -> super.newMBeanServer(defaultDomain, outer, delegate));
    }
}
