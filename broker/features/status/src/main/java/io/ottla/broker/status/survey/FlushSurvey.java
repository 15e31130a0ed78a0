package io.ottla.broker.status.survey;

import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.status.Durability;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the topics whose records with {@code acks=all} are acknowledged before an fsync. Either of two keys prevents
 * that. A topic's own value holds on all brokers, but each broker has defaults of its own. They show in any topic without
 * the key, which needs no right on the cluster.
 */
final class FlushSurvey {
    static final String MESSAGES = "flush.messages";
    static final String ACKS_ALL = OttlaConfigKeys.ACKS_ALL_FLUSH;

    private static final List<String> KEYS = List.of(MESSAGES, ACKS_ALL);

    private final Map<String, Setting> byTopic = new TreeMap<>();
    private final boolean hasAllListed;

    /**
     * @param own the keys that the topic sets itself
     * @param flushing the keys whose values ask for the fsync
     */
    private record Setting(Set<String> own, Set<String> flushing) {
        /** Empty without a value for {@code flush.messages}. Kafka lacks the other key. */
        static Optional<Setting> in(Configs.Described topic) {
            Setting setting = new Setting(new TreeSet<>(), new TreeSet<>());
            for (var entry : topic.entries()) {
                if (KEYS.contains(entry.name()) && entry.value() != null) {
                    String value = entry.value().strip();
                    if (topic.isOwn(entry)) {
                        setting.own.add(entry.name());
                    }
                    if (entry.name().equals(MESSAGES) ? Long.parseLong(value) <= 1 : Boolean.parseBoolean(value)) {
                        setting.flushing.add(entry.name());
                    }
                }
            }
            return Optional.of(setting).filter(_ -> topic.values().get(MESSAGES) != null);
        }

        boolean flushesOn(Default broker) {
            return KEYS.stream().anyMatch(key -> (own.contains(key) ? flushing : broker.flushing).contains(key));
        }

        /** True if the brokers' default for this key may decide. */
        boolean takesDefault(String key) {
            return !own.contains(key) && own.stream().noneMatch(flushing::contains);
        }

        List<String> flushingDefaults() {
            return flushing.stream().filter(key -> !own.contains(key)).toList();
        }
    }

    /** @param flushing the keys whose defaults ask for the fsync */
    record Default(int brokerId, Set<String> flushing) {}

    /** @param topics one broker's answers for all listed topics */
    FlushSurvey(List<Reply<Configs.Described>> topics) {
        topics.stream()
                .filter(Reply::isOk)
                .map(Reply::value)
                .forEach(topic -> Setting.in(topic)
                        .ifPresent(setting -> byTopic.put(topic.resource().name(), setting)));
        hasAllListed = byTopic.size() == topics.size();
    }

    /** A topic for each default that may decide. */
    private List<ConfigResource> topicsWithDefaults() {
        return KEYS.stream()
                .flatMap(key -> byTopic.entrySet().stream()
                        .filter(topic -> topic.getValue().takesDefault(key))
                        .limit(1))
                .map(topic -> ConfigResource.topic(topic.getKey()))
                .distinct()
                .toList();
    }

    /** Returns empty if no topic takes a default, or if the broker does not tell it. */
    Optional<Default> defaultOf(Entry.Member member, OpenBroker.Dialer dialer) {
        List<ConfigResource> topics = topicsWithDefaults();
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        try (OpenBroker broker = dialer.connect(member.address())) {
            List<Setting> settings = Configs.describe(broker, topics, KEYS).stream()
                    .filter(Reply::isOk)
                    .flatMap(reply -> Setting.in(reply.value()).stream())
                    .toList();
            Set<String> flushing = new TreeSet<>();
            settings.forEach(setting -> flushing.addAll(setting.flushingDefaults()));
            return settings.size() == topics.size()
                    ? Optional.of(new Default(member.id(), flushing))
                    : Optional.empty();
        } catch (IOException | MalformedMessage hasJustStopped) {
            return Optional.empty();
        }
    }

    /** @param areAllListed false if some topics may be hidden from the user */
    Durability durability(List<Default> defaults, int brokerCount, boolean areAllListed) {
        List<Integer> brokers = defaults.stream()
                .filter(broker ->
                        byTopic.values().stream().anyMatch(topic -> topic.own.isEmpty() && !topic.flushesOn(broker)))
                .map(Default::brokerId)
                .sorted()
                .toList();
        List<String> topics = byTopic.entrySet().stream()
                .filter(topic -> topic.getValue().flushing.isEmpty()
                        || !defaults.stream().allMatch(topic.getValue()::flushesOn))
                .map(Map.Entry::getKey)
                .toList();
        boolean hasDefaults = topicsWithDefaults().isEmpty() || defaults.size() == brokerCount;
        return new Durability(topics, brokers, areAllListed && hasAllListed && hasDefaults);
    }
}
