package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.DynamicKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.text.LogText;
import io.ottla.controller.ImageListener;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageDelta;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator of stored settings that have no effect, at the start and after each change. Keys of brokers go to
 * the log and to {@code ottla status}. Keys of topics and groups go to the log, in one line for all that change at once.
 * A node that is only a controller logs its own keys.
 */
final class IgnoredKeysWatch implements BrokerPart, ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredKeysWatch.class);

    private final NodeConfig settings;
    private volatile List<String> ofBroker = List.of();

    IgnoredKeysWatch(NodeConfig settings) {
        this.settings = settings;
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.controller().addListener(this);
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        int nodeId = settings.node().nodeId();
        if (delta.configuresBroker(nodeId)) {
            checkNode(settings.configs().at(before, nodeId), settings.configs().at(after, nodeId));
        }
        if (settings.node().isBroker() && !delta.configs().isEmpty()) {
            checkOwnKeys(ConfigResource.Type.TOPIC, before, after, delta);
            checkOwnKeys(ConfigResource.Type.GROUP, before, after, delta);
        }
    }

    private void checkNode(BrokerConfigs before, BrokerConfigs after) {
        ofBroker = DynamicKeys.ignored(settings, after);
        List<String> changed = ofBroker.stream()
                .filter(key ->
                        !Objects.equals(before.given().get(key), after.given().get(key)))
                .toList();
        if (!changed.isEmpty()) {
            LOG.warn(
                    "Dynamic settings have no effect on this {}, even after a restart: {}. If a key has an effect"
                            + " in the node's file, set it there",
                    settings.node().isBroker() ? "broker" : "controller",
                    listed(changed));
        }
    }

    private static void checkOwnKeys(
            ConfigResource.Type type, ClusterImage before, ClusterImage after, ImageDelta delta) {
        SortedSet<String> keys = new TreeSet<>();
        SortedSet<String> names = new TreeSet<>();
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == type) {
                var definitions =
                        type == ConfigResource.Type.TOPIC ? ConfigDefinitions.topic() : ConfigDefinitions.group();
                for (String key : DynamicKeys.ignored(after.configs().of(resource), definitions)) {
                    if (!after.configs()
                            .of(resource)
                            .get(key)
                            .equals(before.configs().of(resource).get(key))) {
                        keys.add(key);
                        names.add(resource.name());
                    }
                }
            }
        }
        if (!keys.isEmpty()) {
            LOG.warn(
                    "Settings that have no effect on Ottla: {}, of the {}{} {}",
                    listed(keys),
                    type.name().toLowerCase(Locale.ROOT),
                    names.size() == 1 ? "" : "s",
                    listed(names));
        }
    }

    /** Clients choose these names, so the text is bounded. */
    private static String listed(Collection<String> names) {
        return LogText.printable(String.join(", ", names));
    }

    @Override
    public List<Sign> signs() {
        List<String> keys = ofBroker;
        return keys.isEmpty()
                ? List.of()
                : List.of(Sign.ofBroker(Sign.Type.SETTINGS_IGNORED, keys.size(), listed(keys)));
    }
}
