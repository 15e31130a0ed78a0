package io.ottla.broker.config;

import java.util.Locale;
import java.util.Map;

/**
 * The settings for watching the ports of other nodes.
 *
 * @param isEnabled whether a port that has closed counts as the end of its node
 * @param brokerListener the listener between brokers. Empty on a node that is no broker, unless its settings name it
 */
public record PortWatchSettings(boolean isEnabled, String brokerListener) {
    public static PortWatchSettings of(NodeConfig settings) {
        Map<String, String> given = settings.configs().given();
        String named = given.getOrDefault(
                "inter.broker.listener.name", given.getOrDefault("security.inter.broker.protocol", ""));
        return new PortWatchSettings(
                isEnabledBy(given),
                settings.node().isBroker()
                        ? settings.network().interBrokerListenerName()
                        : named.strip().toUpperCase(Locale.ROOT));
    }

    /** @throws SettingsException if the value is neither true nor false */
    static void check(Map<String, String> given) {
        boolean unused = isEnabledBy(given);
    }

    private static boolean isEnabledBy(Map<String, String> given) {
        return OttlaKeys.flag(given, OttlaKeys.PORT_WATCH_ENABLE, true);
    }
}
