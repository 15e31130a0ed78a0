package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.configdef.ClientMetricsCheck;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The subscriptions of the cluster at one moment, as {@code kafka-client-metrics} sets them. Immutable. */
final class Subscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);
    private static final int MATCH_STEPS_MAX = 100_000;

    private final ConfigsImage source;
    private final List<Subscription> all = new ArrayList<>();

    /** @param match a pattern for some of a client's {@linkplain ClientIdentity#selectors selectors} */
    private record Subscription(Map<String, BoundedPattern> match, Terms terms) {
        static Subscription of(Map<String, String> configs) {
            ConfigValues values =
                    new ConfigValues(ConfigDefinitions.clientMetrics().parse(configs));
            Map<String, BoundedPattern> match = new TreeMap<>();
            for (String entry : values.list("match")) {
                String[] parts = entry.split("=", -1);
                match.put(parts[0].trim(), BoundedPattern.of(parts[1].trim(), MATCH_STEPS_MAX));
            }
            return new Subscription(match, new Terms(values.list("metrics"), values.intValue("interval.ms")));
        }

        boolean matches(Map<String, String> selectors) {
            try {
                return match.entrySet().stream()
                        .allMatch(entry -> entry.getValue().test(selectors.get(entry.getKey())));
            } catch (BoundedPattern.Unusable tooHard) {
                return false;
            }
        }
    }

    Subscriptions(ConfigsImage source) {
        this.source = source;
        source.byResource().forEach((resource, configs) -> {
            if (resource.type() == ConfigResource.Type.CLIENT_METRICS) {
                add(resource.name(), configs);
            }
        });
    }

    private void add(String name, Map<String, String> configs) {
        try {
            // The controller of an older Kafka accepts more.
            ClientMetricsCheck.check(name, configs);
            all.add(Subscription.of(configs));
        } catch (InvalidConfigException e) {
            LOG.warn(
                    "The subscription {} is ignored until kafka-client-metrics corrects it: {}",
                    LogText.quoted(name),
                    LogText.printable(e.getMessage()));
        }
    }

    /** The subscriptions in {@code configs}. They are read again only after a change. */
    Subscriptions at(ConfigsImage configs) {
        return configs == source ? this : new Subscriptions(configs);
    }

    /** The sum of all subscriptions that match a client. */
    Terms termsOf(ClientIdentity client) {
        Map<String, String> selectors = client.selectors();
        return all.stream()
                .filter(subscription -> subscription.matches(selectors))
                .map(Subscription::terms)
                .reduce(Terms.NOTHING, Terms::and);
    }
}
