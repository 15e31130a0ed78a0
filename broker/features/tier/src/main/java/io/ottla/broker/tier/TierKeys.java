package io.ottla.broker.tier;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeKeys;
import io.ottla.broker.config.NodeSettings;
import io.ottla.broker.config.ObjectStoreKeys;
import io.ottla.broker.config.SettingValue;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Optional;

/** Reads and checks the keys of tiered storage. */
public final class TierKeys implements FeatureKeys {

    /** The settings of tiered storage; empty if it is off, or the node is only a controller. */
    public static Optional<TierSettings> settingsOf(NodeConfig config) {
        return read(config.node(), config.configs());
    }

    private static Optional<TierSettings> read(NodeSettings node, BrokerConfigs configs) {
        return node.isBroker() && (Boolean) configs.get(ObjectStoreKeys.ENABLE)
                ? Optional.of(new TierReader(configs.given()).read(configs.values()))
                : Optional.empty();
    }

    /** Turns tiered storage on if a store is named. A file with a plug-in is Kafka's, and keeps Kafka's default. */
    @Override
    public void addImpliedKeys(NodeKeys keys) {
        if ((keys.has(ObjectStoreKeys.BUCKET) || keys.has(ObjectStoreKeys.ROOT)) && !keys.has(ObjectStoreKeys.PLUGIN)) {
            keys.offer(ObjectStoreKeys.ENABLE, "true");
        }
    }

    @Override
    public void checkSupport(NodeKeys keys, ConfigValues values) {
        if (values.booleanValue(ObjectStoreKeys.ENABLE)) {
            new TierReader(keys.values()).checkFeatures();
        }
    }

    @Override
    public void warnOfIdleKeys(NodeKeys keys, ConfigValues values) {
        if (!values.booleanValue(ObjectStoreKeys.ENABLE)) {
            if (!keys.has(ObjectStoreKeys.ENABLE)) {
                keys.warnOfIdle(
                        ObjectStoreKeys.NAMES::contains,
                        "tiered storage is off; it needs a store, and " + ObjectStoreKeys.ENABLE + "=true");
            }
        } else if (keys.has(ObjectStoreKeys.ROOT) && new TierReader(keys.values()).isFolder()) {
            keys.warnOfIdle(
                    key -> key.startsWith(ObjectStoreKeys.STORAGE + "s3.")
                            || key.startsWith(ObjectStoreKeys.STORAGE + "aws."),
                    "the store is a folder");
        } else if (keys.has(ObjectStoreKeys.BUCKET)) {
            keys.warnOfIdle(ObjectStoreKeys.ROOT::equals, "the store is a bucket");
            warnOfLogin(keys);
        }
    }

    private static void warnOfLogin(NodeKeys keys) {
        if (keys.has(ObjectStoreKeys.ACCESS_KEY)) {
            keys.warnOfIdle(ObjectStoreKeys.PROVIDER::equals, ObjectStoreKeys.ACCESS_KEY + " is set");
        } else if (keys.has(ObjectStoreKeys.SESSION_TOKEN)) {
            keys.warnings()
                    .add(ObjectStoreKeys.SESSION_TOKEN + " is ignored without " + ObjectStoreKeys.ACCESS_KEY + " and "
                            + ObjectStoreKeys.SECRET_KEY);
        }
        for (String key : ObjectStoreKeys.LOGIN) {
            if (keys.has(key) && !SettingValue.cleaned(keys.get(key)).equals(keys.get(key))) {
                keys.warnings()
                        .add(key + " is taken literally, with the quotes around it or the separator at its end;"
                                + " remove them unless they are part of it");
            }
        }
    }

    @Override
    public void check(CoreSettings core) {
        var _ = read(core.node(), core.configs());
    }
}
