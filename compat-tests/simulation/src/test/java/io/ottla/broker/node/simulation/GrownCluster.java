package io.ottla.broker.node.simulation;

import io.ottla.broker.cli.balance.Goal;
import io.ottla.controller.image.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Three nodes with a topic of three replicas, which takes some fetches to copy, and the new broker 4. */
final class GrownCluster implements AutoCloseable {
    final SimulatedCluster cluster;
    private final List<SimulatedCommand> commands = new ArrayList<>();

    GrownCluster(int partitions, IntFunction<String> settings) {
        var plan = new ClusterPlan(Pace.USUAL, 3, 2, Set.of(ClusterPlan.Trait.SEVERAL_FOLDERS), settings);
        cluster = new SimulatedCluster(plan, new SplittableRandom(1));
        cluster.found();
        cluster.operator().deleteTopic(ClusterClients.PLAIN);
        cluster.run(200);
        cluster.create(ClusterClients.PLAIN, partitions);
        cluster.run(3_000);
        cluster.clients().stopWriting();
        cluster.metadata().partitions().forEach(cluster.clients()::forget);
        cluster.grow();
        cluster.run(200);
    }

    SimulatedCommand run(Goal goal) {
        commands.add(new SimulatedCommand(cluster, goal, Optional.empty()));
        return commands.getLast();
    }

    SimulatedCommand run(Goal goal, long bytesPerSecond) {
        commands.add(new SimulatedCommand(cluster, goal, Optional.of(bytesPerSecond)));
        return commands.getLast();
    }

    void await(String what, BooleanSupplier condition) {
        cluster.runUntil(what, 200_000, condition);
    }

    /** Waits until a cluster that fills new brokers has no more to fill. */
    static void awaitSettled(SimulatedCluster cluster) {
        String all = cluster.brokers().stream().map(String::valueOf).collect(Collectors.joining(","));
        cluster.runUntil(
                "all brokers are settled",
                60_000,
                () -> all.equals(
                        cluster.metadata().image().configs().ofCluster().get("ottla.balance.settled.brokers")));
    }

    void awaitMoves() {
        await("moves begin", () -> !moving().isEmpty());
    }

    List<PartitionId> moving() {
        return cluster.metadata().partitions().stream()
                .filter(id -> cluster.metadata().of(id).isReassigning())
                .toList();
    }

    /** The number of replicas of each broker. */
    List<Integer> replicas() {
        return cluster.brokers().stream()
                .map(broker -> (int) cluster.metadata().partitions().stream()
                        .filter(id -> cluster.metadata().of(id).replicas().contains(broker))
                        .count())
                .toList();
    }

    /** The topics and brokers with any setting of a throttle. */
    List<String> throttled() {
        var configs = cluster.metadata().image().configs();
        return configs.byResource().keySet().stream()
                .filter(resource -> configs.of(resource).keySet().stream().anyMatch(key -> key.contains("throttle")))
                .map(ConfigResource::name)
                .toList();
    }

    /** Does what a command does that takes a broker's throttle for a leftover. */
    void deleteRatesOf(int broker) {
        cluster.operator()
                .unset(
                        ConfigResource.broker(broker),
                        "leader.replication.throttled.rate",
                        "follower.replication.throttled.rate",
                        "ottla.balance.throttled");
    }

    void kill(int id) {
        cluster.host(id).kill();
        await("the broker is fenced", () -> !cluster.metadata().image().nodes().isActive(id));
        cluster.run(200);
    }

    void start(int id) {
        cluster.host(id).start();
        await("the broker serves", cluster.running(id).orElseThrow()::isServing);
        cluster.run(200);
    }

    void configure(int broker, String key, String value) {
        cluster.operator().configure(ConfigResource.broker(broker), key, value);
        cluster.run(200);
    }

    @Override
    public void close() {
        commands.forEach(SimulatedCommand::kill);
        cluster.close();
    }
}
