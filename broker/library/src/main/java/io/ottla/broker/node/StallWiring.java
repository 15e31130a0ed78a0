package io.ottla.broker.node;

import io.ottla.broker.config.Settings;
import io.ottla.broker.control.membership.HungDisks;
import io.ottla.broker.control.membership.StallWatch;
import io.ottla.broker.control.membership.StallWatch.Work;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.observe.status.sign.HangNotices;
import io.ottla.broker.observe.status.sign.Sign;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The watch for disks that hang, and the work that they may hold up. */
final class StallWiring implements BrokerPart {
    /** The patience for work that producers wait for. */
    private static final long RECORDS_MS = 5_000;

    /** The metadata log is synced all the time, which a busy disk delays. Clients notice only if leaders change. */
    private static final long METADATA_MS = 10_000;

    /** The keeper opens logs, and stores their truncations. It also has long tasks, such as creating many logs. */
    private static final long KEEPER_MS = 30_000;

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
        this.notices = new HangNotices(node.machine()::steadyMs);
    }

    /** @param loop takes no turns of shards, so no disk holds it up. Its end closes the connections */
    void tellOthersOn(PeerLoop loop) {
        toOthers = new Lazy<>(() -> loop.connections(network.toBrokers(), node.random()));
    }

    HangNotices notices() {
        return notices;
    }

    /** Disks are watched if other brokers may take over, or if the metrics or the console can tell of a hang. */
    static boolean isNeeded(Settings settings) {
        return settings.controller().quorum().isOpen()
                || settings.metricsListener().isPresent()
                || settings.consoleListener().isPresent();
    }

    @Override
    public void follow(ControllerAccess cluster) {
        controller = cluster.controller();
    }

    @Override
    public void afterJoin() {
        if (isNeeded(node.settings())) {
            StallWatch watch = new StallWatch(node.machine()::pendingDiskCalls, watchedWork());
            disks = Optional.of(new HungDisks(watch, membership.member(), this::checked, node.metrics()));
            membership.owner().sendEvenIfFull(disks.get()::check);
        }
    }

    private void checked(Optional<String> refusal) {
        network.refuseRequests(refusal);
        trouble().ifPresent(hang -> others.ifPresent(brokers -> tell(brokers, hang)));
    }

    private void tell(OtherBrokers brokers, String hang) {
        brokers.images().get().nodes().brokers().keySet().stream()
                .filter(id -> id != node.id())
                .flatMap(id -> brokers.addressOf(id).stream())
                .forEach(address -> toOthers.get().call(address, HangNotices.call(node.id(), hang), outcome -> {}));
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

    private List<Work> watchedWork() {
        List<Work> watched = new ArrayList<>();
        Partitions all = partitions.service().partitions();
        for (Shard shard : all.shards()) {
            PartitionTable table = all.tableOf(shard);
            watched.add(new Work(
                    "writes to partitions",
                    RECORDS_MS,
                    task -> shard.sendEvenIfFull(turn -> table.afterAwaitedFlushes(task))));
        }
        watched.add(new Work("the metadata log", METADATA_MS, this::afterTurnOfController));
        watched.add(new Work("changes of partitions", KEEPER_MS, partitions.keeper()));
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
