package io.ottla.broker.status.survey;

import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Keeps only the in-sync replicas that the broker with the newest metadata names too. The first broker alone may be behind
 * the metadata log, and count on a replica that has left.
 *
 * <p>A list of all topics may take tens of megabytes, so the other brokers only tell how far they are. That offset is the
 * epoch of their features.
 */
record AgreedReplicas(OpenBroker.Dialer dialer) {
    /** @param offset negative if the broker does not tell it; empty if the broker has just stopped */
    record Position(Entry.Member member, OptionalLong offset) {}

    Position positionOf(Entry.Member member) {
        try (OpenBroker broker = dialer.connect(member.address())) {
            return new Position(member, OptionalLong.of(Nodes.versions(broker).finalizedFeaturesEpoch()));
        } catch (IOException | MalformedMessage hasJustStopped) {
            return new Position(member, OptionalLong.empty());
        }
    }

    /** A broker that does not tell its offset may be the newest. One that fails is followed by the next. */
    List<Topic> of(List<Topic> topics, List<Position> positions) {
        List<Topic> agreed = topics;
        Set<Integer> stopped = new HashSet<>();
        boolean hasNewest = false;
        for (Position position : positions.stream()
                .sorted(Comparator.comparingLong((Position one) -> one.offset().orElse(-1))
                        .reversed())
                .toList()) {
            if (position.offset().isEmpty()) {
                stopped.add(position.member().id());
            } else if (!hasNewest || position.offset().getAsLong() < 0) {
                try {
                    agreed = narrowed(agreed, viewOf(position.member(), positions.size()));
                    hasNewest = true;
                } catch (IOException | MalformedMessage hasJustStopped) {
                    stopped.add(position.member().id());
                }
            }
        }
        return stopped.isEmpty() ? agreed : narrowed(agreed, (partition, id) -> !stopped.contains(id));
    }

    private BiPredicate<Partition, Integer> viewOf(Entry.Member member, int brokers) throws IOException {
        try (OpenBroker broker = dialer.connect(member.address())) {
            broker.waitAtLeast(Survey.listTimeoutMs(brokers));
            var known = Topics.partitions(Topics.all(broker));
            return (partition, id) -> !known.containsKey(partition.name())
                    || known.get(partition.name()).isrNodes().contains(id);
        }
    }

    private static List<Topic> narrowed(List<Topic> topics, BiPredicate<Partition, Integer> isInSync) {
        return topics.stream().map(topic -> narrowed(topic, isInSync)).toList();
    }

    private static Topic narrowed(Topic topic, BiPredicate<Partition, Integer> isInSync) {
        List<Partition> partitions = topic.partitions().stream()
                .map(one -> one.withInSync(one.inSync().stream()
                        .filter(id -> isInSync.test(one, id))
                        .toList()))
                .toList();
        return new Topic(topic.name(), topic.isInternal(), topic.electsUnclean(), partitions);
    }
}
