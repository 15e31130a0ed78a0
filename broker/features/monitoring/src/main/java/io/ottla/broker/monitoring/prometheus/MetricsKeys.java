package io.ottla.broker.monitoring.prometheus;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.config.SettingsException;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.configdef.Secret;
import java.util.Map;
import java.util.Optional;

/** Reads and checks the keys of the endpoint for Prometheus. */
public final class MetricsKeys implements FeatureKeys {
    private static final int DEFAULT_SERIES_MAX = 100;

    /** The address that serves metrics over HTTP, if any. */
    public static Optional<Endpoint> address(NodeConfig config) {
        return address(config.configs().given());
    }

    private static Optional<Endpoint> address(Map<String, String> given) {
        String text = given.get(OttlaKeys.METRICS_LISTENER);
        if (text == null) {
            return Optional.empty();
        }
        return Optional.of(Endpoint.parse(text.strip())
                .orElseThrow(() -> SettingsException.wrong(
                        OttlaKeys.METRICS_LISTENER, text, "host:port, or :port for every address")));
    }

    /**
     * How many of the busiest topics have series of their own. The same limit applies to the largest topics, and to the
     * largest and the oldest lags of groups.
     */
    public static int seriesMax(NodeConfig config) {
        return seriesMax(config.configs().given());
    }

    private static int seriesMax(Map<String, String> given) {
        long max = OttlaKeys.number(given, OttlaKeys.METRICS_SERIES_MAX, "a whole number, at least 0")
                .orElse(DEFAULT_SERIES_MAX);
        return (int) Math.min(Integer.MAX_VALUE, max);
    }

    /** Says who sees the names of topics, groups and users in the metrics. */
    public static NameGuard guard(NodeConfig config) {
        Map<String, String> given = config.configs().given();
        String secret = given.getOrDefault(OttlaKeys.METRICS_SECRET, "");
        boolean areNamesPrivate =
                AccessKeys.policy(given).isPresent() || config.network().hasLogins(given) || !secret.isBlank();
        return new NameGuard(isGuardOn(given) && areNamesPrivate, new Secret(secret));
    }

    private static boolean isGuardOn(Map<String, String> given) {
        return OttlaKeys.flag(given, OttlaKeys.METRICS_NAMES_GUARD_ENABLE, given.containsKey(OttlaKeys.METRICS_SECRET));
    }

    @Override
    public void check(CoreSettings core) {
        Map<String, String> given = core.configs().given();
        var _ = address(given);
        var _ = seriesMax(given);
        var _ = isGuardOn(given);
    }
}
