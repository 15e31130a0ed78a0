package io.ottla.broker.backup.restore;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A topic of the cluster that gets the restore.
 *
 * @param keys empty unless a restore has created it
 */
record LiveTopic(Uuid id, Optional<TopicMirror> keys) {
    private static final List<String> KEYS = List.of(OttlaConfigKeys.MIRROR_SOURCE, OttlaConfigKeys.MIRROR_STATE);

    /** Returns the existing topics among those of a description, by name. */
    static Map<String, LiveTopic> read(BrokerCalls brokers, MetadataResponse metadata, Predicate<String> isWanted)
            throws IOException {
        Map<String, Uuid> ids = new TreeMap<>();
        metadata.topics().stream()
                .filter(topic -> !topic.partitions().isEmpty() && isWanted.test(topic.name()))
                .forEach(topic -> ids.put(topic.name(), topic.topicId()));
        Map<String, LiveTopic> topics = new TreeMap<>();
        for (var reply : Configs.describe(
                brokers, ids.keySet().stream().map(ConfigResource::topic).toList(), KEYS)) {
            String name = reply.value().resource().name();
            Map<String, String> keys = LastingException.check("read the settings of the topic " + name, reply)
                    .values();
            topics.put(name, new LiveTopic(ids.get(name), TopicMirror.of(keys).filter(TopicMirror::isRestore)));
        }
        return topics;
    }

    boolean isFrom(TopicMirror.Source source) {
        return keys.filter(own -> own.source().equals(source)).isPresent();
    }

    /** The source of a restore that has yet to end. */
    Optional<TopicMirror.Source> unfinished() {
        return keys.filter(own -> !own.isPromoted()).map(TopicMirror::source);
    }
}
