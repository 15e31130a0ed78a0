package io.ottla.broker.config;

import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.coordinator.group.consumer.state.ConfiguredTimings;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.share.ShareCoordinatorSettings;
import io.ottla.broker.data.follow.FollowSettings;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.share.flight.ShareLimits;
import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.broker.rest.RestKeys;
import io.ottla.broker.schemas.SchemasKeys;
import io.ottla.broker.status.StatusKeys;
import io.ottla.broker.tier.Lane;
import io.ottla.broker.tier.TierKeys;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigType;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.DelegationTokenKeys;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.storage.budget.StateBudget;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** For tests: the typed settings that the parts of a node work with, as the {@link FieldValues} of each. */
final class ResolvedSettings {
    private static final FeaturesImage WITH_DEAD_LETTERS =
            new FeaturesImage(FeaturesImage.EMPTY.levels().plus(FeaturesImage.SHARE_VERSION, (short) 2));

    private ResolvedSettings() {}

    static List<String> ofNode(NodeConfig settings) {
        BrokerConfigs configs = settings.configs();
        return FieldValues.of(
                settings.node(),
                settings.network(),
                settings.storage(),
                settings.controller(),
                settings.broker(),
                settings.groups(),
                settings.transactions(),
                settings.transactionGuards(),
                settings.tls(configs),
                TierKeys.settingsOf(settings),
                ofOttlasKeys(settings),
                HeartbeatSettings.of(settings),
                FollowSettings.of(1, configs.values()),
                QuotaWindow.of(configs.values()),
                new MutationQuotas(configs, StateBudget.unlimited()),
                ConfiguredTimings.settings(configs),
                ShareCoordinatorSettings.of(configs),
                DelegationTokenKeys.rules(configs),
                ofRunningBroker(settings, configs),
                // The broker's bounds show only in groups that exceed them.
                ofGroup(configs, groupWithAllNumbers("0")),
                ofGroup(configs, groupWithAllNumbers("2000000000")));
    }

    /** The settings that a running broker makes again after each dynamic change. */
    static List<String> ofRunningBroker(NodeConfig started, BrokerConfigs current) {
        return FieldValues.of(
                ConnectionLimits.of(current),
                started.storage().cleaner().changedBy(current),
                call("io.ottla.broker.tier.read.ReadSettings", "of", null, current, 1),
                Stream.of(Lane.values())
                        .map(lane -> call(Lane.class.getName(), "threads", lane, current))
                        .toList(),
                ofTopic(current, Map.of()),
                ofGroup(current, Map.of()));
    }

    /** The topic is tiered unless {@code own} says otherwise, since only such a topic uses all keys. */
    static List<String> ofTopic(BrokerConfigs broker, Map<String, String> own) {
        Map<String, String> tiered = new HashMap<>(Map.of("remote.storage.enable", "true"));
        tiered.putAll(own);
        return FieldValues.of(TopicSettings.of(broker.topicValues(tiered)));
    }

    static List<String> ofGroup(BrokerConfigs broker, Map<String, String> own) {
        ConfigValues values = broker.groupValuesInForce(own);
        return FieldValues.of(
                GroupTiming.of(values, "consumer"),
                GroupTiming.of(values, "share"),
                ShareLimits.of(values, WITH_DEAD_LETTERS, 1 << 20),
                call("io.ottla.broker.coordinator.group.streams.StreamsSettings", "of", null, values, broker.values()));
    }

    private static List<String> ofOttlasKeys(NodeConfig settings) {
        return FieldValues.of(
                MetricsKeys.address(settings),
                MetricsKeys.seriesMax(settings),
                StatusKeys.accountsTraffic(settings),
                ConsoleKeys.address(settings),
                ConsoleKeys.writes(settings),
                ConsoleKeys.signOn(settings),
                SchemasKeys.address(settings),
                RestKeys.address(settings),
                settings.compressionCheck(),
                settings.scrubIntervalMs(),
                settings.tombstoneHoldMs(),
                settings.retainsFromArrival(),
                settings.clockHoldMs(),
                settings.journalBytesMax(),
                settings.stateBytesMax(),
                BalanceSettings.of(settings.configs().given()),
                PortWatchSettings.of(settings));
    }

    private static Map<String, String> groupWithAllNumbers(String number) {
        Map<String, String> own = new HashMap<>();
        for (ConfigKey key : ConfigDefinitions.group().keys()) {
            if (key.type() == ConfigType.INT) {
                own.put(key.name(), number);
            }
        }
        return own;
    }

    /**
     * Calls a method that is private to its package.
     *
     * @param target null for a static method
     */
    private static Object call(String className, String name, Object target, Object... arguments) {
        try {
            Method method = Stream.of(Class.forName(className).getDeclaredMethods())
                    .filter(declared -> declared.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot call " + className + "." + name, e);
        }
    }
}
