package io.ottla.broker.node.simulation;

import io.ottla.broker.api.discovery.GiveUpField;
import io.ottla.broker.data.repair.HoleReport;
import io.ottla.controller.CommandReply;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.DeleteTopics;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.decide.UnregisterBroker;
import io.ottla.controller.decide.partition.AlterPartitionReassignments;
import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Gives commands to the node that seems to be the active controller. A command may be refused or get lost. */
record Operator(SimulatedCluster cluster) {
    private static final int REPLICAS = 3;

    /** A few batches fill a segment. */
    private static final Map<String, String> CONFIGS = Map.of("internal.segment.bytes", "1500");

    /** A node that believes that it leads the quorum. */
    Optional<SimulatedProcess> activeController() {
        return cluster.running().stream()
                .filter(node -> node.threads()
                        .controller()
                        .filter(own -> own.quorum().leaderId().orElse(-1) == node.id)
                        .isPresent())
                .findFirst();
    }

    <R> void submit(Command<R> command) {
        activeController().ifPresent(node -> {
            cluster.log().trace("node " + node.id + " gets " + command);
            cluster.elections().noteFault();
            node.threads().controller().orElseThrow().submit(command, new CommandReply<>() {
                @Override
                public void done(R result) {
                    cluster.log().trace("the operator is told " + result);
                }

                @Override
                public void refused(ApiError error) {
                    cluster.log().trace("the operator is told " + error);
                }
            });
            node.wake();
        });
    }

    void createTopic(String name, int partitions) {
        int nodes = cluster.plan().nodes();
        List<CreateTopics.Assignment> assignments = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            int first = cluster.random().nextInt(nodes);
            assignments.add(new CreateTopics.Assignment(
                    i,
                    IntStream.range(first, first + Math.min(nodes, REPLICAS))
                            .mapToObj(k -> 1 + k % nodes)
                            .toList()));
        }
        Map<String, String> configs = new TreeMap<>(CONFIGS);
        if (name.equals(KeyedWriter.TOPIC)) {
            configs.putAll(cluster.anyOf(KeyedWriter.CONFIGS));
        }
        if (cluster.kindOf(name) == LogHistory.Kind.COMPACTED) {
            configs.putAll(KeyedWriter.COMPACTED);
        } else if (TopicNames.isInternal(name)) {
            // The checks expect each batch to stay.
            configs.put("cleanup.policy", "");
        }
        submit(new CreateTopics(List.of(new CreateTopics.NewTopic(name, -1, (short) -1, assignments, configs)), false));
    }

    /** Creates a topic with one partition. */
    void createTopic(String name, List<Integer> replicas) {
        List<CreateTopics.Assignment> assignments = List.of(new CreateTopics.Assignment(0, replicas));
        submit(new CreateTopics(List.of(new CreateTopics.NewTopic(name, -1, (short) -1, assignments, CONFIGS)), false));
    }

    /** Creates a mirror with one partition, and a source that no broker knows. */
    void createMirror(String name, List<Integer> replicas, Map<String, String> settings) {
        var source = new TopicMirror.Source("old", Era.startAfter(0), 0, Uuid.ZERO, "other");
        Map<String, String> configs = new TreeMap<>(CONFIGS);
        configs.putAll(settings);
        configs.put(OttlaConfigKeys.MIRROR_SOURCE, source.text());
        configs.put(OttlaConfigKeys.MIRROR_STATE, TopicMirror.State.COPYING.id());
        List<CreateTopics.Assignment> assignments = List.of(new CreateTopics.Assignment(0, replicas));
        submit(new RestoreTopic(
                new CreateTopics.NewTopic(name, -1, (short) -1, assignments, configs),
                new RestoreTopic.Origin(new Uuid(9, 9), source.firstEpoch(), TopicMirror.PRODUCER_ID_MIN),
                false));
    }

    /** Creates a topic whose replicas the controller places. */
    void createTopic(String name, int partitions, int replicas, Map<String, String> configs) {
        submit(new CreateTopics(
                List.of(new CreateTopics.NewTopic(name, partitions, (short) replicas, List.of(), configs)), false));
    }

    void configure(String topic, String key, String value) {
        configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), key, value);
    }

    void configure(ConfigResource resource, String key, String value) {
        submit(new IncrementalAlterConfigs(
                Map.of(resource, Map.of(key, new IncrementalAlterConfigs.Set(value))), false));
    }

    void unset(ConfigResource resource, String... keys) {
        Map<String, IncrementalAlterConfigs.Change> changes = new TreeMap<>();
        List.of(keys).forEach(key -> changes.put(key, new IncrementalAlterConfigs.Delete()));
        submit(new IncrementalAlterConfigs(Map.of(resource, changes), false));
    }

    /** Sends the request of {@code ottla give-up} to the partition's leader. */
    void giveUp(PartitionId id, List<OffsetRange> wanted, Consumer<HoleReport> then) {
        var request = new DescribeClusterRequest()
                .unknownTaggedFields(List.of(GiveUpField.of(new GiveUpField.Request(id.name(), wanted))));
        cluster.running(cluster.metadata().of(id).leader())
                .filter(SimulatedProcess::isServing)
                .ifPresent(leader -> leader.<DescribeClusterResponse>handle(
                        ApiKey.DESCRIBE_CLUSTER,
                        2,
                        request,
                        response -> GiveUpField.reportIn(response.unknownTaggedFields())
                                .ifPresent(then)));
    }

    void unregister(int brokerId) {
        submit(new UnregisterBroker(brokerId));
    }

    void deleteTopic(String name) {
        submit(new DeleteTopics(List.of(new DeleteTopics.ByName(name))));
    }

    /** Gives a partition these replicas. The first is the preferred leader, and is elected if it is in sync. */
    void reassign(PartitionId id, List<Integer> replicas) {
        moveTo(id, replicas);
        elect(ElectLeaders.Kind.PREFERRED, id);
    }

    void moveTo(PartitionId id, List<Integer> replicas) {
        submit(new AlterPartitionReassignments(
                List.of(new AlterPartitionReassignments.Target(id.topic(), id.partition(), Optional.of(replicas))),
                true));
    }

    void cancelMove(PartitionId id) {
        submit(new AlterPartitionReassignments(
                List.of(new AlterPartitionReassignments.Target(id.topic(), id.partition(), Optional.empty())), true));
    }

    /** Makes a replica the leader, if it is in sync. */
    void prefer(PartitionId id, int leader) {
        PartitionRegistration now = cluster.metadata().of(id);
        if (now != null && now.replicas().contains(leader)) {
            List<Integer> replicas = new ArrayList<>(now.replicas().toList());
            Collections.swap(replicas, 0, replicas.indexOf(leader));
            reassign(id, replicas);
        }
    }

    void elect(ElectLeaders.Kind kind, PartitionId id) {
        submit(new ElectLeaders(
                kind, Optional.of(List.of(new ElectLeaders.Wanted(id.topic(), List.of(id.partition()))))));
    }
}
