package io.ottla.broker.provision;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.plan.Alteration;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Edit;
import io.ottla.broker.provision.plan.Found;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.provision.plan.SettingHarms;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.configdef.ConfigType;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Compares settings that a user asks for with those of a cluster. */
public record SettingSurvey(BrokerCalls brokers) {
    /** Describes each named part in which an existing topic is not as wanted. An inherited value counts like an own one. */
    public List<String> differences(MetadataResponseTopic present, NewTopic wanted) throws IOException {
        List<String> found = new ArrayList<>();
        int partitions = present.partitions().size();
        if (wanted.partitions() != CreateTopics.DEFAULT && wanted.partitions() != partitions) {
            found.add(count(partitions, "partition", wanted.partitions()));
        }
        if (wanted.replicas() != CreateTopics.DEFAULT) {
            Survey.replicas(
                            present,
                            Reassignments.ongoing(brokers, Steps.TIMEOUT_MS).value())
                    .stream()
                    .filter(count -> count != wanted.replicas())
                    .limit(1)
                    .forEach(count -> found.add(count(count, "replica", wanted.replicas())));
        }
        if (!wanted.configs().isEmpty()) {
            Map<String, String> values =
                    described(ConfigResource.topic(present.name())).values();
            if (wanted.configs().containsKey(OttlaConfigKeys.ACKS_ALL_FLUSH)) {
                Survey.ottlasDefaults(brokers, List.of(present.name()))
                        .values()
                        .forEach(defaults -> defaults.forEach(values::putIfAbsent));
            }
            values.keySet().retainAll(wanted.configs().keySet());
            // A topic lists Ottla's own keys only where they are set.
            wanted.configs()
                    .keySet()
                    .forEach(key -> ConfigDefinitions.topic()
                            .find(key)
                            .ifPresent(known -> values.putIfAbsent(key, known.defaultText())));
            for (Edit<String> edit : Edit.ofSettings(ConfigDefinitions.topic(), values, wanted.configs())) {
                found.add(edit.key() + "=" + edit.before().orElse("") + ", not "
                        + edit.after().orElseThrow());
            }
        }
        return found;
    }

    /**
     * Describes the existing topics that look as if something else had created them, such as a client. Such a topic has
     * fewer partitions than declared, or lacks a declared setting. Another value of its own is an operator's change.
     */
    List<String> undeclaredOrigins(List<Declared.Topic> declared) throws IOException {
        Map<String, NewTopic> wanted = new TreeMap<>();
        declared.stream()
                .map(Declared.Topic::toCreate)
                .filter(topic -> topic.partitions() > 1 || !topic.configs().isEmpty())
                .forEach(topic -> wanted.put(topic.name(), topic));
        if (wanted.isEmpty()) {
            return List.of();
        }
        List<MetadataResponseTopic> existing = Topics.named(brokers, List.copyOf(wanted.keySet())).topics().stream()
                .filter(topic -> topic.errorCode() == ErrorCode.NONE.code())
                .toList();
        Map<String, Set<String>> ownKeys = new TreeMap<>();
        var configured = existing.stream()
                .filter(topic -> !wanted.get(topic.name()).configs().isEmpty())
                .map(topic -> ConfigResource.topic(topic.name()));
        for (var reply : Configs.describe(brokers, configured.toList(), null)) {
            Configs.Described all = reply.value();
            ownKeys.put(all.resource().name(), all.values(all::isOwn).keySet());
        }
        List<String> found = new ArrayList<>();
        for (MetadataResponseTopic topic : existing) {
            NewTopic whole = wanted.get(topic.name());
            Map<String, String> lacking = new TreeMap<>(whole.configs());
            lacking.keySet().removeAll(ownKeys.getOrDefault(topic.name(), Set.of()));
            int partitions = Math.max(whole.partitions(), topic.partitions().size());
            List<String> parts =
                    differences(topic, new NewTopic(topic.name(), partitions, CreateTopics.DEFAULT, lacking));
            if (!parts.isEmpty()) {
                found.add("the topic " + topic.name() + " exists with " + String.join("; ", parts));
            }
        }
        return List.copyOf(found);
    }

    private static String count(int present, String noun, int wanted) {
        return present + " " + noun + (present == 1 ? "" : "s") + ", not " + wanted;
    }

    /** Describes the harms of a change to some keys of a topic, a group, a broker or all brokers. */
    public List<String> harms(ConfigResource resource, Map<String, String> set, Set<String> unset) throws IOException {
        return switch (resource.type()) {
            case TOPIC ->
                new Survey(brokers)
                                .planToAlter(
                                        new Alteration("", List.of(resource.name()), OptionalInt.empty(), set, unset))
                                .harms()
                                .stream()
                                .map(Problem::text)
                                .toList();
            case GROUP -> {
                Configs.Described all = LastingException.check(
                        "read the settings of " + resource.name(), Configs.withSynonyms(brokers, resource));
                Map<String, String> after = all.values(entry -> all.isOwn(entry) && !unset.contains(entry.name()));
                after.putAll(set);
                all.inherited().forEach(after::putIfAbsent);
                yield SettingHarms.inGroup(resource.name(), all.values(all::isOwn), after);
            }
            case BROKER ->
                defaults(resource, set, unset)
                        .map(both -> SettingHarms.inDefaults(both.before(), both.after()))
                        .orElse(List.of());
            case BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> List.of();
        };
    }

    /** The values of {@link Found#GUARDED_KEYS} for a topic without its own, around a change of the brokers. */
    record Defaults(Map<String, String> before, Map<String, String> after) {}

    /**
     * Empty if a value is invalid. For a change to all brokers, the first broker stands for the others, but without its
     * own dynamic values.
     */
    Optional<Defaults> defaults(ConfigResource resource, Map<String, String> set, Set<String> unset)
            throws IOException {
        boolean isOfAll = resource.equals(ConfigResource.CLUSTER_DEFAULT);
        // This request also tells the client the brokers' addresses.
        int first = Topics.none(brokers).brokers().getFirst().nodeId();
        ConfigResource asked = isOfAll ? ConfigResource.broker(first) : resource;
        byte changed = Configs.ownSource(resource).id();
        Map<String, String> before = new TreeMap<>();
        Map<String, String> after = new TreeMap<>(set);
        var told = LastingException.check("read the brokers' settings", Configs.withSynonyms(brokers, asked));
        for (var entry : told.entries()) {
            for (var level : entry.synonyms()) {
                if (level.value() != null && !(isOfAll && level.source() == ConfigSource.DYNAMIC_BROKER.id())) {
                    before.putIfAbsent(level.name(), level.value());
                    if (level.source() != changed || !unset.contains(level.name())) {
                        after.putIfAbsent(level.name(), level.value());
                    }
                }
            }
        }
        try {
            return Optional.of(new Defaults(topicDefaults(before), topicDefaults(after)));
        } catch (InvalidConfigException leftToTheClusterToRefuse) {
            return Optional.empty();
        }
    }

    private static Map<String, String> topicDefaults(Map<String, String> ofBroker) {
        Map<String, String> guarded = new TreeMap<>(ofBroker);
        guarded.keySet().removeIf(key -> !SettingHarms.isGuarded(key));
        ConfigValues values = BrokerConfigs.of(guarded).topicValues(Map.of());
        Map<String, String> defaults = new TreeMap<>();
        Found.GUARDED_KEYS.forEach(key -> defaults.put(key, ConfigType.format(values.get(key))));
        return defaults;
    }

    private Configs.Described described(ConfigResource resource) throws IOException {
        return LastingException.check(
                "read the settings of " + resource.name(),
                Configs.describe(brokers, List.of(resource), null).getFirst());
    }
}
