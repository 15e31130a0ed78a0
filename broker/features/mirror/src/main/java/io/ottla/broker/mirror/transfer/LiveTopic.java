package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A topic that a cluster has, and where its records have come from.
 *
 * @param keys empty unless a mirror or the restore of a backup has created it
 */
public record LiveTopic(String name, Uuid id, Optional<TopicMirror> keys) {
    private static final List<String> KEYS = List.of(OttlaConfigKeys.MIRROR_SOURCE, OttlaConfigKeys.MIRROR_STATE);

    /** Reads the topics with these names and ids. After an error, a topic has no keys. */
    public static List<Reply<LiveTopic>> ask(BrokerCalls brokers, Map<String, Uuid> ids) throws IOException {
        List<Reply<LiveTopic>> topics = new ArrayList<>();
        var resources = ids.keySet().stream().map(ConfigResource::topic).toList();
        List<Reply<Configs.Described>> replies;
        try {
            replies = Configs.describe(brokers, resources, KEYS);
        } catch (IOException failure) {
            SourceApis.rethrowUnlessLacking(brokers, ApiKey.DESCRIBE_CONFIGS, failure);
            replies = resources.stream()
                    .map(topic -> Reply.of(new Configs.Described(topic, List.of()), ErrorCode.NONE.code(), null))
                    .toList();
        }
        for (var reply : replies) {
            String name = reply.value().resource().name();
            Optional<TopicMirror> keys = TopicMirror.of(reply.value().values());
            topics.add(reply.with(new LiveTopic(name, ids.get(name), keys)));
        }
        return topics;
    }

    /** Returns the existing topics among those of a description, by name. */
    public static Map<String, LiveTopic> read(
            BrokerCalls brokers, MetadataResponse metadata, Predicate<String> isWanted) throws IOException {
        Map<String, Uuid> ids = new TreeMap<>();
        metadata.topics().stream()
                .filter(topic -> !topic.partitions().isEmpty() && isWanted.test(topic.name()))
                .forEach(topic -> ids.put(topic.name(), topic.topicId()));
        Map<String, LiveTopic> topics = new TreeMap<>();
        for (Reply<LiveTopic> reply : ask(brokers, ids)) {
            String name = reply.value().name();
            topics.put(name, LastingException.check("read the settings of the topic " + name, reply));
        }
        return topics;
    }

    /** Returns the ids of these topics, and of those from which a mirror or a finished restore has copied them. */
    public static Set<Uuid> idsWithOrigins(BrokerCalls brokers, Map<String, Uuid> topics) throws IOException {
        Set<Uuid> ids = new HashSet<>(topics.values());
        ask(brokers, topics).stream()
                .flatMap(reply -> reply.value().keys().stream())
                .filter(keys -> !keys.isUnfinishedRestore())
                .forEach(keys -> ids.add(keys.source().topicId()));
        return ids;
    }

    public boolean isFrom(TopicMirror.Source source) {
        return keys.filter(own -> own.source().equals(source)).isPresent();
    }

    /** The source of a restore that has yet to end. */
    public Optional<TopicMirror.Source> unfinished() {
        return keys.filter(TopicMirror::isUnfinishedRestore).map(TopicMirror::source);
    }
}
