package io.ottla.broker.cli.init;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.net.tls.CoveredHosts;
import io.ottla.broker.text.FileText;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes of a cluster.
 *
 * @param hosts in the order of their node ids, from 1. A host that has left stays here, so that no id is used twice
 * @param founders how many of them the cluster began with
 * @param port the port for clients. Controllers use the next one, and brokers the one after it
 * @param racks the rack of each host that has one
 */
public record Roster(String clusterId, List<String> hosts, int founders, int port, Map<String, String> racks) {
    static final String FILE = "init.properties";
    public static final int CONSOLE_PORT = 9405;

    private static final String RACK_OF = "rack.";
    private static final int COPIES = 3;
    private static final int PORT_MAX = 65_533;

    /** @throws SettingsException when a host, a rack or the port is wrong */
    public Roster {
        hosts = List.copyOf(hosts);
        for (String host : hosts) {
            if (!CoveredHosts.isHost(host)) {
                throw new SettingsException("'" + host
                        + "' is not a host name or address; a name has letters, digits, '-' and '.', and no port");
            }
            if (hosts.indexOf(host) != hosts.lastIndexOf(host)) {
                throw new SettingsException(host + " is node " + (hosts.indexOf(host) + 1) + " already");
            }
        }
        racks = Map.copyOf(racks);
        checkRacks(hosts.stream().filter(racks::containsKey).map(racks::get).toList());
        if (port < 1 || port > PORT_MAX || (port <= CONSOLE_PORT && CONSOLE_PORT <= port + 2)) {
            throw new SettingsException(
                    "the port " + port + " and the next two must be ports other than the console's, " + CONSOLE_PORT);
        }
    }

    /** Brokers take "a" and "A" for two racks, so they could put all replicas into one zone without a warning. */
    private static void checkRacks(List<String> names) {
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String name : names) {
            if (!name.matches("[\\w.:/-]+")) {
                throw new SettingsException(
                        "'" + name + "' is not the name of a rack; a name has letters, digits and any of '_.:/-'");
            }
            String first = spellings.computeIfAbsent(name, any -> name);
            if (!first.equals(name)) {
                throw new SettingsException(
                        "'" + first + "' and '" + name + "' would be two racks; spell each rack in one way");
            }
        }
    }

    /** A new cluster. Its first hosts become the controllers, so one host of each of three racks comes first. */
    public static Roster founding(String clusterId, List<String> hosts, int port, Map<String, String> racks) {
        List<String> ordered = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String host : hosts) {
            boolean comesFirst = racks.containsKey(host) && seen.size() < COPIES && seen.add(racks.get(host));
            ordered.add(comesFirst ? seen.size() - 1 : ordered.size(), host);
        }
        return new Roster(clusterId, ordered, hosts.size(), port, racks);
    }

    static Roster read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        try {
            Properties keys = new Properties();
            keys.load(new StringReader(FileText.read(file)));
            UnaryOperator<String> value = key -> keys.getProperty(key, "").strip();
            List<String> hosts = List.of(value.apply("hosts").split("\\s*,\\s*"));
            int founders = Integer.parseInt(value.apply("founders"));
            Objects.checkIndex(founders - 1, hosts.size());
            Map<String, String> racks = new HashMap<>();
            for (int id = 1; id <= hosts.size(); id++) {
                if (keys.containsKey(RACK_OF + id)) {
                    racks.put(hosts.get(id - 1), value.apply(RACK_OF + id));
                }
            }
            return new Roster(
                    Uuid.parse(value.apply("cluster.id")).toString(),
                    hosts,
                    founders,
                    Integer.parseInt(value.apply("port")),
                    racks);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | SettingsException e) {
            throw new IOException(file + " is damaged; restore it", e);
        }
    }

    String text() {
        return """
            # 'ottla init' keeps this file for --add and --renew. A host's place in the list is its node id.
            cluster.id=%s
            hosts=%s
            founders=%s
            port=%s
            """.formatted(clusterId, String.join(",", hosts), founders, port)
                + hosts.stream()
                        .filter(racks::containsKey)
                        .map(host -> RACK_OF + nodeId(host) + "=" + racks.get(host) + "\n")
                        .collect(Collectors.joining());
    }

    /** @throws SettingsException when only the present hosts have racks */
    Roster with(List<String> added, Map<String, String> addedRacks) {
        if (addedRacks.isEmpty() && !racks.isEmpty()) {
            throw new SettingsException("the hosts are in the racks " + String.join(", ", new TreeSet<>(racks.values()))
                    + "; give --racks for the new ones");
        }
        Map<String, String> all = new HashMap<>(racks);
        all.putAll(addedRacks);
        return new Roster(
                clusterId, Stream.concat(hosts.stream(), added.stream()).toList(), founders, port, all);
    }

    /** True if the hosts have racks, but too few for the controllers to keep a majority without any one. */
    public boolean hasTooFewRacks() {
        return !racks.isEmpty() && Set.copyOf(racks.values()).size() < COPIES;
    }

    int nodeId(String host) {
        if (!hosts.contains(host)) {
            throw new SettingsException(host + " is none of the hosts " + String.join(", ", hosts));
        }
        return hosts.indexOf(host) + 1;
    }

    /** Two controllers would stop at the failure of either. */
    List<String> controllers() {
        return hosts.subList(0, survivesAFailure() ? COPIES : 1);
    }

    public boolean survivesAFailure() {
        return founders >= COPIES;
    }

    Endpoint forClients(String host) {
        return new Endpoint(host, port);
    }

    Endpoint forControllers(String host) {
        return new Endpoint(host, port + 1);
    }

    Endpoint forBrokers(String host) {
        return new Endpoint(host, port + 2);
    }

    public String bootstrapServers() {
        return hosts.stream()
                .limit(COPIES)
                .map(host -> forClients(host).toString())
                .collect(Collectors.joining(","));
    }
}
