package io.ottla.broker.testing.steer;

import io.ottla.broker.coordinator.runtime.KeyPlacement;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.run.Member;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the brokers of the cluster, and asks them. The members are those in this process. */
record Brokers(List<? extends Member> members) {

    /** The running members, without the isolated ones unless all are isolated. */
    List<TestedNode> nodes() {
        List<TestedNode> running =
                members.stream().flatMap(member -> member.node().stream()).toList();
        if (running.isEmpty()) {
            throw new IllegalStateException("no broker runs; restore one first");
        }
        List<TestedNode> connected =
                running.stream().filter(TestedNode::isConnected).toList();
        return connected.isEmpty() ? running : connected;
    }

    /** The node with the newest metadata. */
    TestedNode bestInformed() {
        return Collections.max(
                nodes(), Comparator.comparingLong(node -> node.image().applied().offset()));
    }

    ClusterImage image() {
        return bestInformed().image();
    }

    /** The node of a broker; empty if it runs in another process. */
    Optional<TestedNode> node(int id) throws NotYetException {
        Optional<TestedNode> found =
                nodes().stream().filter(node -> node.id() == id).findAny();
        NotYetException.unless(
                found.isPresent() || members.stream().noneMatch(member -> member.id() == id),
                "broker " + id + " is needed, and is stopped or isolated");
        return found;
    }

    /** Asks a broker. Any error but the harmless ones is an obstacle. */
    <R extends ApiMessage> R ask(int id, ApiMessage request, Class<R> type, ErrorCode... harmless)
            throws NotYetException {
        Optional<TestedNode> node = node(id);
        ApiMessage response = node.isPresent() ? node.get().ask(request) : askOverNetwork(id, request);
        NotYetException.ifRefused(response, harmless);
        return type.cast(response);
    }

    /** Asks through the admin client. Any error is an obstacle. */
    <R> R ask(BrokerCalls.Question<R> question) throws NotYetException {
        try {
            return question.ask(this::send);
        } catch (IOException e) {
            throw new NotYetException(e.getMessage());
        }
    }

    private ApiMessage send(int id, BrokerCalls.Call call) throws IOException {
        try {
            return ask(id == BrokerCalls.ANY ? bestInformed().id() : id, call.newest(), ApiMessage.class);
        } catch (NotYetException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Sends a request whose response tells only of errors. */
    void tell(int id, ApiMessage request, ErrorCode... harmless) throws NotYetException {
        var _ = ask(id, request, ApiMessage.class, harmless);
    }

    /** A controller in another process checks rights. So a request for it goes out under a broker's own login. */
    void tellController(ApiMessage request, ErrorCode... harmless) throws NotYetException {
        TestedNode any = bestInformed();
        int active = any.insides()
                .controller()
                .quorum()
                .leaderId()
                .orElseThrow(() -> new NotYetException("no controller is active"));
        Optional<TestedNode> node = node(active);
        NotYetException.ifRefused(
                node.isPresent() ? node.get().ask(request) : askOverNetwork(any.id(), request), harmless);
    }

    private ApiMessage askOverNetwork(int id, ApiMessage request) throws NotYetException {
        try {
            return bestInformed().insides().others().askOnce(id, request, ApiMessage.class);
        } catch (IOException e) {
            throw new NotYetException(e.getMessage());
        }
    }

    /** The partitions of a topic, in order; none if there is no such topic. */
    List<TopicPartition> partitionsOf(String topic) {
        TopicImage known = image().topics().topic(topic);
        return IntStream.range(0, known == null ? 0 : known.partitions().size())
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList();
    }

    /** Sorts partitions by their leaders. Each needs one that the test has not taken away. */
    Map<Integer, List<TopicPartition>> byLeader(Collection<TopicPartition> names) throws NotYetException {
        TopicsImage topics = image().topics();
        Map<Integer, List<TopicPartition>> sorted = new TreeMap<>();
        for (TopicPartition name : names) {
            sorted.computeIfAbsent(leaderIn(topics, name), any -> new ArrayList<>())
                    .add(name);
        }
        for (int leader : sorted.keySet()) {
            checkReachable(leader);
        }
        return sorted;
    }

    /** A partition with a leader that the test has not taken away. */
    LedPartition led(TopicPartition name) throws NotYetException {
        TopicsImage topics = image().topics();
        int leader = leaderIn(topics, name);
        checkReachable(leader);
        return new LedPartition(topics.topic(name.topic()).id(), name, leader);
    }

    private static int leaderIn(TopicsImage topics, TopicPartition name) throws NotYetException {
        PartitionRegistration partition = topics.partition(name.topic(), name.partition());
        if (partition == null || !partition.hasLeader()) {
            throw new NotYetException(name + " has no leader");
        }
        return partition.leader();
    }

    void checkReachable(int id) throws NotYetException {
        var _ = node(id);
    }

    /** The brokers that lead the partitions of a topic. */
    Set<Integer> leadersOf(String topic) throws NotYetException {
        return byLeader(partitionsOf(topic)).keySet();
    }

    /** The coordinator of a key; empty before the first use of its internal topic. */
    OptionalInt coordinator(String topic, String key) throws NotYetException {
        List<TopicPartition> partitions = partitionsOf(topic);
        return partitions.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(led(partitions.get(KeyPlacement.partitionOf(key, partitions.size())))
                        .leader());
    }
}
