package io.ottla.compat.cluster;

import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads the MBeans of a broker under test by remote JMX, at a port of the loopback address. */
final class RemoteBeans {
    private static final String HOST = BrokerNetwork.LOOPBACK.address();

    private final int port = FreePorts.pick();

    /** An attribute, with the type that its bean declares and the one that it has. */
    record Reading(String types, Object value) {}

    /** These settings for a JVM that opens the port. */
    TargetSettings openedBy(TargetSettings settings) {
        String options = Stream.of(
                        "host=" + HOST, "port=" + port, "rmi.port=" + port, "authenticate=false", "ssl=false")
                .map(option -> " -Dcom.sun.management.jmxremote." + option)
                .collect(Collectors.joining("", "JDK_JAVA_OPTIONS=-Djava.rmi.server.hostname=" + HOST, ""));
        return settings.at(new BrokerNetwork(HOST, List.of("env", options)));
    }

    /** The attributes of the matching beans. Each key is the bean's name as it was registered, a blank, and the attribute. */
    @SuppressWarnings("BanJNDI") // The other end is a process that the test has started.
    Map<String, Reading> read(Predicate<String> names) {
        Map<String, Reading> all = new TreeMap<>();
        try (JMXConnector connector = JMXConnectorFactory.connect(
                new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + HOST + ":" + port + "/jmxrmi"))) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            for (ObjectName name : server.queryNames(new ObjectName("kafka.*:*"), null)) {
                if (names.test(name.toString())) {
                    read(server, name, all);
                }
            }
        } catch (IOException | JMException e) {
            throw new IllegalStateException("cannot read the MBeans at port " + port, e);
        }
        return all;
    }

    private static void read(MBeanServerConnection server, ObjectName name, Map<String, Reading> into)
            throws IOException, JMException {
        Map<String, String> declared = Arrays.stream(server.getMBeanInfo(name).getAttributes())
                .collect(Collectors.toMap(MBeanAttributeInfo::getName, MBeanAttributeInfo::getType));
        for (Attribute attribute : server.getAttributes(name, declared.keySet().toArray(String[]::new))
                .asList()) {
            Object value = attribute.getValue();
            String types = declared.get(attribute.getName()) + " as " + (value == null ? null : value.getClass());
            into.put(name + " " + attribute.getName(), new Reading(types, value));
        }
    }

    /** The values of an attribute, in all beans whose names end with {@code ending}. */
    List<Object> values(String ending, String attribute) {
        return read(name -> name.endsWith(ending)).entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(" " + attribute))
                .map(entry -> entry.getValue().value())
                .toList();
    }

    /** Waits until one bean's name ends with {@code ending}, and its attribute is as expected. */
    void await(String ending, String attribute, Object expected) {
        Await.until(
                Duration.ofMinutes(1),
                () -> ending + " " + attribute + " to be " + expected + " instead of " + values(ending, attribute),
                () -> values(ending, attribute).equals(List.of(expected)));
    }
}
