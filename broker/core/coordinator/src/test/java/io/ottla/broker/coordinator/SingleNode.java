package io.ottla.broker.coordinator;

import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import java.util.Map;
import java.util.TreeMap;

/** For tests of coordinators and handlers: the configuration of a single node, whose groups start without a delay. */
public final class SingleNode {
    private static final Map<String, String> KEYS = Map.of(
            "node.id", "1",
            "process.roles", "broker,controller",
            "listeners", "PLAINTEXT://localhost:9092",
            "controller.listener.names", "CONTROLLER",
            "log.dir", "data",
            "group.initial.rebalance.delay.ms", "0",
            "group.streams.initial.rebalance.delay.ms", "0");

    private SingleNode() {}

    public static BrokerConfigs configs() {
        return BrokerConfigs.of(new TreeMap<>(KEYS));
    }

    public static BrokerConfigs configsWith(String key, String value) {
        Map<String, String> keys = new TreeMap<>(KEYS);
        keys.put(key, value);
        return BrokerConfigs.of(keys);
    }

    public static TransactionCoordinatorSettings transactions() {
        return TransactionCoordinatorSettings.of(configs().values(), KEYS);
    }
}
