package io.ottla.broker.transfer.stock;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells which topics of another time or cluster a cluster has, as they were or as copies. */
public final class CopiedIds {
    private static final List<String> KEYS = List.of(OttlaConfigKeys.MIRROR_SOURCE, OttlaConfigKeys.MIRROR_STATE);

    private CopiedIds() {}

    /** Returns the ids of these topics, and of those from which a mirror or a finished restore has copied them. */
    public static Set<Uuid> of(BrokerCalls brokers, Map<String, Uuid> topics) throws IOException {
        Set<Uuid> ids = new HashSet<>(topics.values());
        for (var reply : Configs.describe(
                brokers, topics.keySet().stream().map(ConfigResource::topic).toList(), KEYS)) {
            TopicMirror.of(reply.value().values())
                    .filter(keys -> !keys.isUnfinishedRestore())
                    .ifPresent(keys -> ids.add(keys.source().topicId()));
        }
        return ids;
    }
}
