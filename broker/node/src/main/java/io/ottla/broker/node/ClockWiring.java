package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.control.clock.BrokerWitnesses;
import io.ottla.broker.control.clock.ClockFiles;
import io.ottla.broker.control.clock.ClockMemory;
import io.ottla.broker.control.clock.ClockWatch;
import io.ottla.broker.control.clock.LoneClock;
import io.ottla.broker.control.clock.Witnesses;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.logs.KeeperThread;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardClock;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The watch over the machine's clock, which gives the time to the shards of the partitions. */
final class ClockWiring implements BrokerPart {
    private final Node node;
    private final Shard owner;
    private final Optional<PeerCalls> peers;
    private final ClockWatch watch;

    ClockWiring(Node node, PartitionService service, ReplicationWiring replication, ClockWatch.Hold hold) {
        this.node = node;
        List<Shard> shards = service.partitions().shards();
        owner = shards.getFirst();
        Optional<OtherBrokers> others = replication.others();
        peers = others.map(any -> replication.callsUntilFenced());
        Witnesses witnesses = others.isEmpty()
                ? Witnesses.NONE
                : new BrokerWitnesses(
                        service.views()::current,
                        others.get()::addressOf,
                        peers.orElseThrow(),
                        node.machine()::steadyMs);
        watch = new ClockWatch(owner, node.clockMs(), node.machine()::steadyMs, witnesses, node.metrics(), hold);
        shards.forEach(shard -> shard.goBy(watch));
    }

    /** Reads the time of the last run. Call this before the keeper owns the directories. */
    static ClockWatch.Hold hold(Node node, LogDirs dirs, KeeperThread keeper) {
        long holdMs = node.settings().clockHoldMs();
        if (holdMs == 0) {
            return new ClockWatch.Hold(ClockMemory.NONE, 0);
        }
        List<Path> paths = dirs.online().stream().map(LogDir::path).toList();
        // Unlike execute, later drops a task while the broker stops.
        return new ClockWatch.Hold(
                new ClockFiles(dirs.disk(), paths, dirs.reserve(), task -> keeper.later(0, task)), holdMs);
    }

    /** Returns the source of the time by which the node's controller may delete. */
    static LongSupplier expiryMs(Node node, Optional<BrokerRole> broker) {
        if (broker.isEmpty()) {
            return new LoneClock(node.clockMs(), node.machine()::steadyMs)::expiryMs;
        }
        ShardClock watched = broker.get().partitions().partitions().clock();
        return () -> watched.expiryMs(node.machine().nowMs());
    }

    boolean isAfterStop() {
        return watch.isAfterStop();
    }

    @Override
    public void beforeJoin(ControllerAccess cluster) {
        peers.ifPresent(calls -> node.parts().add("The comparison of clocks", calls::close));
        owner.sendEvenIfFull(watch::start);
    }

    @Override
    public List<Sign> signs() {
        return watch.doubt().map(reason -> Sign.ofBroker(Sign.Type.CLOCK, 1, reason)).stream()
                .toList();
    }
}
