package io.ottla.broker.observe.status.survey;

import io.ottla.broker.observe.status.ClusterState.Partition;
import io.ottla.broker.observe.status.ClusterState.Topic;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.KeptConnections;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Keeps only the in-sync replicas that all brokers name. One broker alone may be behind the metadata log, and count on a
 * replica that has left.
 */
record AgreedReplicas(KeptConnections.Dialer dialer) {
    /** Asks one broker after the other, since each answer may take tens of megabytes. */
    List<Topic> of(List<Topic> topics, List<Entry.Member> running) {
        List<Topic> agreed = topics;
        for (Entry.Member member : running) {
            BiPredicate<Partition, Integer> isInSync = viewOf(member);
            agreed = agreed.stream().map(topic -> narrowed(topic, isInSync)).toList();
        }
        return agreed;
    }

    private BiPredicate<Partition, Integer> viewOf(Entry.Member member) {
        try (BrokerConnection broker = dialer.connect(member.address())) {
            var known = Topics.partitions(Topics.all(broker));
            return (partition, id) -> !known.containsKey(partition.name())
                    || known.get(partition.name()).isrNodes().contains(id);
        } catch (IOException | MalformedMessage hasJustStopped) {
            return (partition, id) -> id != member.id();
        }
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
