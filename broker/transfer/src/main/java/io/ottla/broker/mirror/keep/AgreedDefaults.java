package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Describes the source's topics with the defaults on which two of its brokers agree. Each broker tells its own, and one
 * mistyped default would otherwise delete or compact the records of all replicas here.
 */
record AgreedDefaults(Round round) {
    private static final int BROKERS_ASKED_MAX = 3;

    List<Reply<Configs.Described>> describe(Collection<String> topics) throws IOException {
        List<ConfigResource> resources =
                topics.stream().map(ConfigResource::topic).toList();
        Map<ConfigResource, List<Reply<Configs.Described>>> answers = new LinkedHashMap<>();
        List<IOException> failures = new ArrayList<>();
        for (var broker :
                round.metadata.brokers().stream().limit(BROKERS_ASKED_MAX).toList()) {
            try {
                Configs.describe(round.source.preferring(broker.nodeId()), resources, null)
                        .forEach(reply -> answers.computeIfAbsent(reply.value().resource(), any -> new ArrayList<>())
                                .add(reply));
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (answers.isEmpty() && !failures.isEmpty()) {
            throw failures.getFirst();
        }
        int votesMin = hasSeveralBrokers() ? 2 : 1;
        return answers.values().stream()
                .map(ofTopic -> agreed(ofTopic, votesMin))
                .toList();
    }

    /** Brokers that are down are known only as replicas. */
    private boolean hasSeveralBrokers() {
        return round.metadata.brokers().size() > 1
                || round.sourceTopics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.replicaNodes().size() > 1);
    }

    /** Without an agreement, a mirror keeps the value that it has. */
    private Reply<Configs.Described> agreed(List<Reply<Configs.Described>> replies, int votesMin) {
        Reply<Configs.Described> first =
                replies.stream().filter(Reply::isOk).findFirst().orElse(replies.getFirst());
        List<Map<String, String>> told =
                replies.stream().map(reply -> reply.value().values()).toList();
        Map<String, String> present =
                round.view.image().configs().of(first.value().resource());
        for (var entry : first.value().entries()) {
            if (!first.value().isOwn(entry)) {
                List<String> votes = told.stream()
                        .map(values -> values.get(entry.name()))
                        .filter(Objects::nonNull)
                        .toList();
                entry.value(votes.stream()
                        .filter(value -> Collections.frequency(votes, value) >= votesMin)
                        .findFirst()
                        .orElse(present.getOrDefault(entry.name(), entry.value())));
            }
        }
        return first;
    }
}
