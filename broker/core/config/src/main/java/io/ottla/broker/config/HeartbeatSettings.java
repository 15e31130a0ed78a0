package io.ottla.broker.config;

/**
 * The heartbeats that a broker sends. Unless its settings say otherwise, a broker of a cluster sends them more often
 * than Kafka's default, and asks the controller to notice its silence sooner.
 */
public record HeartbeatSettings(int intervalMs, boolean wantsShortSession) {
    /** The longest interval that is safe with a short session. */
    private static final int FREQUENT_MS = 500;

    public static HeartbeatSettings of(NodeConfig settings) {
        int intervalMs = settings.controller().brokerHeartbeatIntervalMs();
        if (!settings.controller().quorum().isOpen() || !allowsShortSessions(settings)) {
            return new HeartbeatSettings(intervalMs, false);
        }
        return settings.configs().given().containsKey("broker.heartbeat.interval.ms")
                ? new HeartbeatSettings(intervalMs, intervalMs <= FREQUENT_MS)
                : new HeartbeatSettings(FREQUENT_MS, true);
    }

    /** False if the settings name the length of a session. */
    public static boolean allowsShortSessions(NodeConfig settings) {
        return !settings.configs().given().containsKey("broker.session.timeout.ms");
    }
}
