package io.ottla.broker.observe.console;

import io.ottla.broker.observe.lag.Position;
import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.ClusterState.Presence;
import io.ottla.broker.observe.status.Gap;
import io.ottla.broker.observe.status.Silence;
import io.ottla.broker.observe.status.print.CommandLines;
import io.ottla.broker.observe.status.sign.Sign;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the console's snapshot to the rules of {@code ottla status}. It lacks the quorum, the settings of topics,
 * transactions, and the signs of other brokers.
 *
 * @param signs those of the console's own broker
 */
record SnapshotFacts(Snapshot snapshot, int brokerId, List<Sign> signs) {
    private static final Gap HIDDEN_TOPICS = new Gap(Gap.Part.TOPICS, "some topics");

    ClusterState state() {
        return new ClusterState(
                snapshot.takenAtMs(),
                snapshot.clusterId(),
                snapshot.brokers().stream().map(this::broker).toList(),
                Optional.empty(),
                snapshot.topics().values().stream().map(SnapshotFacts::topic).toList(),
                snapshot.groups().values().stream().map(SnapshotFacts::group).toList(),
                List.of(),
                snapshot.sight().hasTopics() ? List.of() : List.of(HIDDEN_TOPICS));
    }

    private ClusterState.Broker broker(Snapshot.Broker broker) {
        String reason = snapshot.unreachable().get(broker.id());
        Presence absence = Census.NOT_RUNNING.equals(reason) ? Presence.DOWN : Presence.SILENT;
        Presence presence = reason == null ? Presence.RUNNING : absence;
        List<ClusterState.Folder> folders = snapshot.folders().stream()
                .filter(folder -> folder.brokerId() == broker.id())
                .map(one -> new ClusterState.Folder(
                        one.path(), one.error() == null, one.totalBytes(), one.usableBytes(), "", -1))
                .toList();
        return new ClusterState.Broker(
                broker.id(),
                new PeerAddress(broker.host(), broker.port()).toString(),
                presence,
                presence == Presence.SILENT ? Optional.of(Silence.of(new IOException(reason))) : Optional.empty(),
                folders,
                broker.id() == brokerId ? signs : List.of());
    }

    private static ClusterState.Topic topic(Snapshot.Topic topic) {
        List<ClusterState.Partition> partitions = topic.partitions().stream()
                .map(one -> new ClusterState.Partition(
                        new TopicPartition(topic.name(), one.index()),
                        one.leader(),
                        one.replicas(),
                        one.inSync(),
                        one.adding(),
                        List.of(),
                        ClusterState.Partition.UNKNOWN))
                .toList();
        return new ClusterState.Topic(topic.name(), topic.isInternal(), false, partitions);
    }

    private static ClusterState.Group group(Snapshot.Group group) {
        boolean isLate = Position.lagMs(group.positions()).orElse(0) >= ClusterState.Group.LATE_MS;
        return new ClusterState.Group(
                group.name(), group.type(), group.isEmpty(), group.lag().orElse(0), isLate);
    }

    /** Writes commands that ask the console's own broker. */
    static CommandLines commandLines(Snapshot snapshot, int brokerId) {
        return new CommandLines(snapshot.brokers().stream()
                .filter(broker -> broker.id() == brokerId)
                .flatMap(own -> Stream.of("--bootstrap-server", new PeerAddress(own.host(), own.port()).toString()))
                .toList());
    }
}
