package io.ottla.broker.status;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.OttlaKeys;
import java.util.Map;

/** Reads and checks the key that turns on the accounting of traffic. */
public final class StatusKeys implements FeatureKeys {

    /** True if a broker counts the traffic of each user and client id. */
    public static boolean accountsTraffic(NodeConfig config) {
        return accountsTraffic(config.configs().given());
    }

    private static boolean accountsTraffic(Map<String, String> given) {
        return OttlaKeys.flag(given, OttlaKeys.TRAFFIC_ACCOUNTING_ENABLE, false);
    }

    @Override
    public void check(CoreSettings core) {
        var _ = accountsTraffic(core.configs().given());
    }
}
