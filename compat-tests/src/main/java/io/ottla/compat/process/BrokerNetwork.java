package io.ottla.compat.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The network in which a broker under test runs.
 *
 * @param address the address on which the broker listens, and which the tests can reach
 * @param launcher a command that runs another command in this network, such as {@code ip netns exec NAME}; empty for
 *     the network of the tests
 */
public record BrokerNetwork(String address, List<String> launcher) {
    public static final BrokerNetwork LOOPBACK = new BrokerNetwork("127.0.0.1", List.of());

    private static final String PRELOAD = "LD_PRELOAD=";

    public BrokerNetwork {
        launcher = List.copyOf(launcher);
    }

    /** This network for a process with further variables, each as {@code NAME=value}. */
    public BrokerNetwork withVariables(String... variables) {
        List<String> longer = new ArrayList<>(launcher);
        longer.add("env");
        longer.addAll(List.of(variables));
        return new BrokerNetwork(address, longer);
    }

    /** This network for a process that may open only so many files, as after {@code ulimit -n}. */
    public BrokerNetwork withOpenFiles(int most) {
        List<String> longer = new ArrayList<>(launcher);
        longer.addAll(List.of("prlimit", "--nofile=" + most));
        return new BrokerNetwork(address, longer);
    }

    /** This network for a process that loads one more library before all others. */
    public BrokerNetwork preloading(Path library) {
        return withVariables(launcher.reversed().stream()
                .filter(word -> word.startsWith(PRELOAD))
                .findFirst()
                .map(earlier -> earlier + ":" + library)
                .orElse(PRELOAD + library));
    }
}
