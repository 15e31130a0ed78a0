package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.InSyncChanges;
import io.ottla.broker.data.use.TopicUses;
import io.ottla.broker.data.zone.Zones;
import io.ottla.broker.metrics.TopicTraffic;
import io.ottla.broker.shard.SendBurst;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardClock;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.log.environment.LogEnvironment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * All partitions of the broker. Each belongs to a {@link Shard}, and each shard has one {@link PartitionTable}. Any
 * thread may use this class, but only the shard's own thread may use its table.
 */
public final class Partitions {
    private final Shards shards;
    private final List<ShardWiring> wirings;
    private final TopicUses uses = new TopicUses();
    /** Counts what clients write and read. Null unless the metrics are served. */
    private volatile TopicTraffic traffic;

    private volatile TrafficProbe probe = TrafficProbe.NONE;
    private volatile Optional<Zones> zones = Optional.empty();

    /**
     * @param disk runs all work on the disk except reads
     * @param readers runs the reads
     * @param environments creates the environment that the logs of one shard share
     */
    public Partitions(
            Shards shards,
            PartitionKnowledge knowledge,
            DiskWork disk,
            DiskWork readers,
            Supplier<LogEnvironment> environments) {
        this.shards = shards;
        this.wirings = shards.all().stream()
                .map(shard ->
                        new ShardWiring(shard, knowledge, disk, readers, environments.get(), this::expectsConsumers))
                .toList();
    }

    private boolean expectsConsumers() {
        return zones.isPresent() && zones.get().redirectsConsumers();
    }

    /** The clock by which all shards go. */
    public ShardClock clock() {
        return shards.all().getFirst().clock();
    }

    /** The background work on all data folders. */
    public DiskJobs jobs() {
        return wirings.getFirst().environment().jobs();
    }

    /** The shard that owns the name, even if no such partition exists. */
    public Shard ownerOf(TopicPartition name) {
        return shards.ownerOf(name.topic(), name.partition());
    }

    /** The table of {@code shard}. Use it only on that shard's thread. */
    public PartitionTable tableOf(Shard shard) {
        return wiringOf(shard).table();
    }

    /** The table that owns the name, even if no such partition exists. Use it only on its shard's thread. */
    public PartitionTable tableOf(TopicPartition name) {
        return tableOf(ownerOf(name));
    }

    public ShardWiring wiringOf(Shard shard) {
        return wirings.get(shard.index());
    }

    /** The wiring of the shard that owns the name, even if no such partition exists. */
    public ShardWiring wiringOf(TopicPartition name) {
        return wiringOf(ownerOf(name));
    }

    /** Lets leaders ask {@code controller} for changes of their in-sync replicas from now on. */
    public void changeInSyncThrough(InSyncChanges.ToController controller) {
        InSyncChanges changes = new InSyncChanges(shards().getFirst(), controller);
        for (Shard shard : shards()) {
            shard.send(turn -> wiringOf(shard).replicated().askThrough(changes));
        }
    }

    /** Counts the traffic of topics from now on. */
    public void countTraffic() {
        traffic = new TopicTraffic();
    }

    /** Counts what clients write and read; null unless the metrics are served. */
    public TopicTraffic traffic() {
        return traffic;
    }

    public TopicUses uses() {
        return uses;
    }

    /** Reports the answers to readers from now on. Each {@link Partition} reports its own appends. */
    public void reportTo(TrafficProbe given) {
        probe = given;
    }

    public TrafficProbe probe() {
        return probe;
    }

    /** Tells the clients of these partitions apart by their zones from now on. */
    public void serveBy(Zones given) {
        zones = Optional.of(given);
    }

    /** Empty if the broker has neither a rack nor a replica selector. */
    public Optional<Zones> zones() {
        return zones;
    }

    /** The calling thread's own {@link SendBurst}. */
    public SendBurst burst() {
        return shards.burst();
    }

    /**
     * The highest lag of each follower, in records, among the partitions of {@code shard} that this broker leads. The
     * lags are measured at intervals. Any thread may read them, unlike the rest of a table.
     */
    public Map<Integer, Long> lagsOn(Shard shard) {
        return wiringOf(shard).replicated().lags();
    }

    public List<Shard> shards() {
        return shards.all();
    }
}
