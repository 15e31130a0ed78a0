package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.part.TopicHashes;
import io.ottla.broker.coordinator.group.part.TopicsChanged;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/** The groups of a coordinator, and its newest knowledge of the cluster. Owned by the {@link GroupMachine}. */
final class GroupSurroundings implements Surroundings {
    private final AllGroups groups;
    private final TopicHashes hashes = new TopicHashes();

    /** The values in force for each set of own settings. Most groups have the empty set. */
    private final Map<Map<String, String>, ConfigValues> values = new HashMap<>();

    private TopicsView topics = TopicsView.NOTHING;
    private ConfigsChanged configs;

    /** Null until it is needed, since parsing all keys of a broker takes long. */
    private ConfigValues brokerValues;

    /** @param broker the configuration to use until the first cluster image arrives */
    GroupSurroundings(AllGroups groups, BrokerConfigs broker) {
        this.groups = groups;
        this.configs = new ConfigsChanged(broker, ConfigsImage.EMPTY);
    }

    void apply(GroupEvent event) {
        if (event instanceof TopicsChanged changed) {
            topics = changed.topics();
            hashes.forget(changed.changed());
        } else if (event instanceof ConfigsChanged changed) {
            if (!changed.broker().given().equals(configs.broker().given())) {
                brokerValues = null;
            }
            configs = changed;
            values.clear();
        }
    }

    @Override
    public TopicsView topics() {
        return topics;
    }

    @Override
    public long hashOf(SortedSet<String> topicNames) {
        return hashes.of(topicNames, topics);
    }

    @Override
    public ConfigValues brokerValues() {
        if (brokerValues == null) {
            brokerValues = configs.broker().values();
        }
        return brokerValues;
    }

    @Override
    public ConfigValues valuesOf(String groupId) {
        Map<String, String> own = configs.groups().of(new ConfigResource(ConfigResource.Type.GROUP, groupId));
        return values.computeIfAbsent(own, configs.broker()::groupValuesInForce);
    }

    @Override
    public Optional<GroupFacts> facts(String groupId) {
        return groups.facts(groupId);
    }

    @Override
    public GroupPart.Removal removal(String groupId) {
        return groups.removal(groupId);
    }
}
