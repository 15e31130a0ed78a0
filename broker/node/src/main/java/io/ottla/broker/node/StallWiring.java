package io.ottla.broker.node;

import io.ottla.broker.api.sign.HangNotices;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.control.membership.HungDisks;
import io.ottla.broker.control.membership.StallWatch;
import io.ottla.broker.control.membership.StallWatch.Kind;
import io.ottla.broker.control.membership.StallWatch.Work;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.partition.SlowDisks;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Decision;
import io.ottla.wire.message.DescribeClusterResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The watch for disks that hang, and the work that they may hold up. */
final class StallWiring implements BrokerPart, HungDisks.Broker {

    private final Node node;
    private final NetworkWiring network;
    private final MembershipWiring membership;
    private final PartitionWiring partitions;
    private final Optional<OtherBrokers> others;
    private final HangNotices notices;
    private Controller controller;
    private Lazy<PeerCalls> toOthers;
    private Optional<HungDisks> disks = Optional.empty();

    StallWiring(
            Node node,
            NetworkWiring network,
            MembershipWiring membership,
            PartitionWiring partitions,
            Optional<OtherBrokers> others) {
        this.node = node;
        this.network = network;
        this.membership = membership;
        this.partitions = partitions;
        this.others = others;
        this.notices = new HangNotices(node.machine()::steadyMs, partitions::disksRespond);
    }

    /** @param loop takes no turns of shards, so no disk holds it up. Its end closes the connections */
    void tellOthersOn(PeerLoop loop) {
        toOthers = new Lazy<>(() -> loop.connections(network.toBrokers(), node.random()));
    }

    HangNotices notices() {
        return notices;
    }

    /** Disks are watched if other brokers may take over, or if the metrics or the console can tell of a hang. */
    static boolean isNeeded(NodeConfig settings) {
        return settings.controller().quorum().isOpen() || settings.showsHealth();
    }

    @Override
    public void follow(ControllerAccess cluster) {
        controller = cluster.controller();
    }

    @Override
    public void afterJoin() {
        if (isNeeded(node.settings())) {
            StallWatch watch = new StallWatch(node.machine()::pendingDiskCalls, watchedWork());
            disks = Optional.of(new HungDisks(watch, membership.member(), this, node.metrics()));
            membership.owner().sendEvenIfFull(disks.get()::check);
        }
    }

    @Override
    public ClusterView view() {
        return partitions.service().views().current();
    }

    @Override
    public void tellOthers(String hang) {
        for (int id : view().image().nodes().brokers().keySet()) {
            others.filter(any -> id != node.id())
                    .flatMap(brokers -> brokers.addressOf(id))
                    .ifPresent(address -> toOthers.get()
                            .call(address, HangNotices.call(node.id(), hang), outcome -> answered(id, outcome)));
        }
    }

    /** The answer lists the brokers that are not fenced. */
    private void answered(int id, Outcome<DescribeClusterResponse> outcome) {
        if (outcome instanceof Outcome.Answered<DescribeClusterResponse> answer) {
            boolean isInDoubt = HangNotices.isInDoubt(answer.response());
            Set<Integer> active = new HashSet<>();
            answer.response().brokers().forEach(broker -> active.add(broker.brokerId()));
            membership.owner().sendEvenIfFull(turn -> disks.orElseThrow().heard(id, active, isInDoubt, turn));
        }
    }

    @Override
    public Set<Integer> hungOthers() {
        return notices.signs().stream().map(sign -> (int) sign.amount()).collect(Collectors.toSet());
    }

    @Override
    public void refuseRequests(Optional<String> reason) {
        network.refuseRequests(reason);
    }

    @Override
    public void leaveFoldersOf(List<Path> files) {
        SlowDisks.leaveHungFolders(partitions.service().partitions(), files);
    }

    @Override
    public List<Sign> signs() {
        Stream<Sign> own = trouble().map(hang -> Sign.ofBroker(Sign.Type.DISK_HANGS, node.id(), hang)).stream();
        return Stream.concat(own, notices.signs().stream()).toList();
    }

    /** Describes the disk that hangs; empty if none does. Called from any thread, after the start. */
    Optional<String> trouble() {
        return disks.flatMap(HungDisks::trouble);
    }

    /** The {@link #trouble}, if it keeps the broker from serving. */
    Optional<String> outage() {
        return disks.flatMap(HungDisks::outage);
    }

    private List<Work> watchedWork() {
        List<Work> watched = new ArrayList<>();
        Partitions all = partitions.service().partitions();
        for (Shard shard : all.shards()) {
            ShardWiring wiring = all.wiringOf(shard);
            watched.add(new Work(Kind.SHARD, task -> shard.sendEvenIfFull(turn -> task.run())));
            watched.add(new Work(
                    Kind.RECORDS,
                    task -> shard.sendEvenIfFull(turn -> wiring.flushes().afterAwaited(task))));
        }
        watched.add(new Work(Kind.METADATA, this::afterTurnOfController));
        watched.add(new Work(Kind.FOLDERS, partitions.keeper()));
        return watched;
    }

    /** Submits a command that changes nothing. Any reply shows that the controller's thread runs. */
    private void afterTurnOfController(Runnable task) {
        controller.submit(input -> Decision.reply(true), new CommandReply<Boolean>() {
            @Override
            public void done(Boolean reply) {
                task.run();
            }

            @Override
            public void refused(ApiError notActive) {
                task.run();
            }
        });
    }
}
