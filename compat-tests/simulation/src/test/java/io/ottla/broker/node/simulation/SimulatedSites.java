package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.mirror.MirrorCluster;
import io.ottla.broker.cli.mirror.MirrorStart;
import io.ottla.broker.cli.mirror.MirrorStatus;
import io.ottla.broker.cli.mirror.Promotion;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.TopicMirror;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A simulated cluster with clients, and a second one that mirrors all its topics. Faults strike both. */
final class SimulatedSites implements AutoCloseable {
    static final String NAME = "old";
    private static final int PATIENCE_MS = 120_000;
    private static final int FIRST_ADDRESS = 50;

    final SimulatedCluster source;
    final SimulatedCluster mirror;
    final SourceHistory history;

    SimulatedSites(RandomGenerator random) {
        this(random, ClusterPlan.random(Pace.HURRIED, random), ClusterPlan.random(Pace.HURRIED, random));
    }

    SimulatedSites(RandomGenerator random, Set<ClusterPlan.Trait> traits) {
        this(
                random,
                new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, 2, traits),
                new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, 2, traits));
    }

    private SimulatedSites(RandomGenerator random, ClusterPlan ofSource, ClusterPlan drawn) {
        source = new SimulatedCluster(ofSource, random);
        history = new SourceHistory(source);
        Set<ClusterPlan.Trait> traits = new TreeSet<>(drawn.traits());
        traits.removeAll(Set.of(ClusterPlan.Trait.KAFKA_PEER, ClusterPlan.Trait.COORDINATORS));
        String address = ClusterPlan.HOST + 1 + ":" + ClusterPlan.BROKER_PORT + "," + ClusterPlan.HOST + 2 + ":"
                + ClusterPlan.BROKER_PORT;
        String settings = MirrorChoice.key(NAME, "bootstrap.servers") + "=" + address + "\n";
        mirror = new SimulatedCluster(
                new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, drawn.minInSync(), traits, id -> settings), source);
        mirror.clients().skipAddresses(200);
    }

    /** The address in the source's network from which a broker of the mirror calls. */
    static int addressAtSource(int brokerId) {
        return FIRST_ADDRESS + brokerId;
    }

    void found() {
        source.found();
        if (source.metadata().image().topics().topic(KeyedWriter.TOPIC) != null) {
            source.operator()
                    .configure(
                            KeyedWriter.TOPIC, "delete.retention.ms", source.anyOf(List.of("200", "3000", "600000")));
        }
        startMirror();
    }

    void startMirror() {
        mirror.start();
        mirror.runUntil(
                "all brokers know of each other",
                PATIENCE_MS,
                () -> mirror.running().stream()
                        .allMatch(node -> mirror.brokers().stream()
                                .allMatch(id -> node.image().nodes().isActive(id))));
        var choice = new MirrorChoice(
                Optional.of(".*"), MirrorChoice.ALL_GROUPS, false, OptionalLong.empty(), Optional.empty());
        String last = command((cluster, out) -> new MirrorStart(cluster, NAME, out).run(choice, false))
                .result();
        assertThat(last).startsWith("The brokers copy now");
    }

    private interface Program {
        void run(MirrorCluster cluster, Consumer<String> out) throws IOException, InterruptedException;
    }

    private SimulatedCommand command(Program program) {
        return new SimulatedCommand(mirror, (command, out) -> program.run(new MirrorCluster(command, command), out));
    }

    SimulatedCommand promote(boolean isPlanned) {
        return command((cluster, out) -> {
            Promotion promotion = new Promotion(cluster, new Promotion.Order(NAME, Set.of(), Set.of()), out);
            if (isPlanned) {
                promotion.planned(300);
            } else {
                promotion.now();
            }
        });
    }

    /** Cuts one broker of the mirror, or all of them, off from some brokers of the source. */
    void cutLink() {
        List<Integer> callers =
                source.random().nextBoolean() ? mirror.brokers() : List.of(source.anyOf(mirror.brokers()));
        List<Integer> called =
                source.random().nextBoolean() ? source.brokers() : List.of(source.anyOf(source.brokers()));
        source.log().trace("the mirror's brokers " + callers + " lose the source's " + called);
        source.network()
                .separate(callers.stream().map(SimulatedSites::addressAtSource).toList(), called);
    }

    Optional<TopicMirror> keysOf(PartitionId id) {
        return TopicMirror.of(mirror.metadata().image().configs().ofTopic(id.topic()));
    }

    /** The partitions of the second cluster that are or were mirrors. */
    List<PartitionId> copies() {
        return mirror.metadata().partitions().stream()
                .filter(id -> keysOf(id).isPresent())
                .toList();
    }

    boolean isPromoted() {
        return copies().stream().allMatch(id -> keysOf(id).orElseThrow().isPromoted());
    }

    /** A broker whose metadata lags still refuses producers. */
    boolean isPromotionKnown() {
        return mirror.running().stream()
                .filter(SimulatedProcess::isServing)
                .allMatch(node -> copies().stream()
                        .allMatch(id -> TopicMirror.of(node.image().configs().ofTopic(id.topic()))
                                .filter(keys -> !keys.isPromoted())
                                .isEmpty()));
    }

    Optional<String> stopOf(PartitionId id) {
        return Optional.ofNullable(keysOf(id).orElseThrow().stopped().get(id.partition()));
    }

    /** Checks what must hold at all times. */
    void check() {
        history.follow();
        for (PartitionId id : copies()) {
            mirror.checks()
                    .of(id)
                    .ifPresent(copy -> history.check(copy, keysOf(id).orElseThrow()));
        }
    }

    void heal() {
        for (SimulatedCluster site : List.of(source, mirror)) {
            site.network().heal();
            site.hosts().forEach(SimulatedHost::heal);
            site.hosts().stream().filter(SimulatedHost::hasFailedDir).forEach(SimulatedHost::kill);
        }
    }

    /** Runs until the condition holds, and returns false if it does not in time. A supervisor starts each node that has ended. */
    boolean await(long patienceMs, BooleanSupplier condition) {
        long endMs = source.network().nowMs() + patienceMs;
        source.runUntil("the sites are ready", patienceMs + 1_000, () -> {
            source.hosts().forEach(SimulatedHost::start);
            mirror.hosts().forEach(SimulatedHost::start);
            check();
            return condition.getAsBoolean() || source.network().nowMs() >= endMs;
        });
        return condition.getAsBoolean();
    }

    void until(String what, BooleanSupplier condition) {
        source.log().trace("waiting until " + what);
        if (!await(PATIENCE_MS, condition)) {
            throw new AssertionError("over " + PATIENCE_MS + " ms until " + what + "\n" + status()
                    + source.checks().describe() + mirror.checks().describe());
        }
    }

    /** The output of {@code ottla mirror status}. */
    String status() {
        SimulatedCommand status = command((cluster, out) ->
                MirrorStatus.of(cluster, Optional.empty()).lines().forEach(out));
        status.result();
        return status.output();
    }

    /** The committed offsets of the clients' group, by partition. */
    static Map<Integer, Long> offsetsAt(SimulatedCluster site) {
        Map<Integer, Long> offsets = new TreeMap<>();
        SimulatedCommand reading = new SimulatedCommand(site, (command, out) -> {
            int coordinator = Groups.coordinatorOf(command, "group").orThrow(Reply::reason);
            new GroupOffsets(command, coordinator, "group", false)
                    .read(false)
                    .orThrow(Reply::reason)
                    .forEach(offset -> offsets.put(offset.partition().partition(), offset.next()));
            out.accept("read");
        });
        return reading.result().equals("read") ? offsets : Map.of();
    }

    @Override
    public void close() {
        source.close();
    }
}
