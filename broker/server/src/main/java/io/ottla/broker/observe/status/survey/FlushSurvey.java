package io.ottla.broker.observe.status.survey;

import io.ottla.broker.observe.status.Durability;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.KeptConnections;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the topics whose records are acknowledged before an fsync. A topic's own setting holds on all brokers, but each
 * broker has a default of its own. It shows in any topic without the setting, which needs no right on the cluster.
 */
final class FlushSurvey {
    static final String KEY = "flush.messages";

    private final Map<String, Setting> byTopic = new TreeMap<>();
    private final boolean hasAllListed;

    private record Setting(boolean isOwn, boolean flushesEach) {
        static Optional<Setting> in(Configs.Described topic) {
            return topic.entries().stream()
                    .filter(entry -> entry.name().equals(KEY) && entry.value() != null)
                    .map(entry -> new Setting(
                            topic.isOwn(entry), Long.parseLong(entry.value().strip()) <= 1))
                    .findFirst();
        }
    }

    record Default(int brokerId, boolean flushesEach) {}

    /** @param topics one broker's answers for all listed topics */
    FlushSurvey(List<Reply<Configs.Described>> topics) {
        topics.stream()
                .filter(Reply::isOk)
                .map(Reply::value)
                .forEach(topic -> Setting.in(topic)
                        .ifPresent(setting -> byTopic.put(topic.resource().name(), setting)));
        hasAllListed = byTopic.size() == topics.size();
    }

    private Optional<String> topicWithDefault() {
        return byTopic.entrySet().stream()
                .filter(topic -> !topic.getValue().isOwn())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns empty if no topic takes the default, or if the broker does not tell it. */
    Optional<Default> defaultOf(Entry.Member member, KeptConnections.Dialer dialer) {
        Optional<String> topic = topicWithDefault();
        if (topic.isEmpty()) {
            return Optional.empty();
        }
        try (BrokerConnection broker = dialer.connect(member.address())) {
            return Configs.describe(broker, List.of(ConfigResource.topic(topic.get())), List.of(KEY)).stream()
                    .filter(Reply::isOk)
                    .flatMap(reply -> Setting.in(reply.value()).stream())
                    .filter(setting -> !setting.isOwn())
                    .map(setting -> new Default(member.id(), setting.flushesEach()))
                    .findFirst();
        } catch (IOException | MalformedMessage hasJustStopped) {
            return Optional.empty();
        }
    }

    /** @param areAllListed false if some topics may be hidden from the user */
    Durability durability(List<Default> defaults, int brokerCount, boolean areAllListed) {
        List<Integer> brokers = defaults.stream()
                .filter(one -> !one.flushesEach())
                .map(Default::brokerId)
                .sorted()
                .toList();
        List<String> topics = byTopic.entrySet().stream()
                .filter(topic ->
                        !topic.getValue().flushesEach() || (!topic.getValue().isOwn() && !brokers.isEmpty()))
                .map(Map.Entry::getKey)
                .toList();
        boolean hasDefaults = topicWithDefault().isEmpty() || defaults.size() == brokerCount;
        return new Durability(topics, brokers, areAllListed && hasAllListed && hasDefaults);
    }
}
