package io.ottla.broker.data.partition;

import io.ottla.broker.data.traffic.ClientCounts;
import io.ottla.broker.data.wait.EarlyRequests;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.environment.LogEnvironment;
import java.util.function.BooleanSupplier;

/**
 * Creates the objects that work on the partitions of one shard, and connects them. Any thread may ask for an object, but
 * only the shard may use it.
 *
 * <p>This class is for the assembly of other objects. A constructor takes the few objects that its class uses, and does
 * not keep the wiring. So the fields of a class show what the class can do to a partition.
 */
public final class ShardWiring {
    private final PartitionTable table;
    private final LogEnvironment environment;
    private final DiskWork diskThreads;
    private final PartitionFailures failures;
    private final Burst burst;
    private final PartitionAppends appends;
    private final PartitionWrites writes;
    private final ShardFlushes flushes;
    private final ColdReadGate coldReads;
    private final RetentionSteps retention;
    private final ReplicatedPartitions replicated;
    private final HandOvers handOvers;
    private final DelayedPartitions delayed;
    private final PartitionLifecycle lifecycle;
    private final BooleanSupplier expectsConsumers;
    private final ProgressWaits waits = new ProgressWaits();
    private final EarlyRequests early = new EarlyRequests();
    private final DirtyCheckpoints dirtyCheckpoints = new DirtyCheckpoints();
    private final WriteBehind writeBehind;
    private final Preloads preloads;

    /** Null until a user asks who writes to a partition. */
    private ClientCounts clients;

    /** @param readers run reads from the disk; {@code diskThreads} run all other work on it */
    ShardWiring(
            Shard shard,
            PartitionKnowledge knowledge,
            DiskWork diskThreads,
            DiskWork readers,
            LogEnvironment environment,
            BooleanSupplier expectsConsumers) {
        this.environment = environment;
        this.diskThreads = diskThreads;
        this.expectsConsumers = expectsConsumers;
        table = new PartitionTable(shard, knowledge);
        failures = new PartitionFailures(table, knowledge, environment.disk());
        burst = new Burst(failures);
        writes = new PartitionWrites(table, burst, environment.disk(), diskThreads);
        flushes = new ShardFlushes(writes, newFlushQueue(), newFlushQueue());
        delayed = new DelayedPartitions(failures, waits);
        handOvers = new HandOvers(paces(), flushes, early);
        burst.endWith(new BurstEnd(writes, flushes, delayed, waits, handOvers, dirtyCheckpoints));

        replicated = new ReplicatedPartitions(shard, failures, burst);
        appends = new PartitionAppends(table, failures, burst, writes, replicated);
        coldReads = new ColdReadGate(
                table, failures, burst, new TimedReads(shard, paces(), environment.jobs(), readers), readers);
        failures.onReadError(new ReadRetries(coldReads)::begin);

        writeBehind = new WriteBehind(table, environment, diskThreads);
        environment.useWritebacks(writeBehind);
        preloads = new Preloads(shard, diskThreads);
        environment.usePreloads(preloads::run);
        environment.expireBy(shard::expiryMs);
        retention = new RetentionSteps(table, failures, burst, writes, flushes, preloads);

        TableLifecycle changes = new TableLifecycle(this, knowledge);
        table.onDeparture(changes);
        lifecycle = changes;
    }

    private PartitionFlushes newFlushQueue() {
        return new PartitionFlushes(
                shard(), failures, burst, paces(), environment.files().budget(), diskThreads);
    }

    /** Stops passing writes, flushes and reads to background threads. */
    void stopBackgroundWork() {
        writes.stop();
        writeBehind.stop();
        preloads.stop();
        flushes.stop();
        coldReads.open();
    }

    public Shard shard() {
        return table.shard();
    }

    public FolderPaces paces() {
        return writes.paces();
    }

    public PartitionTable table() {
        return table;
    }

    /** The resources that the logs of this shard share. */
    public LogEnvironment environment() {
        return environment;
    }

    /** Runs tasks that block on a disk, away from the shard. */
    public DiskWork diskThreads() {
        return diskThreads;
    }

    public PartitionFailures failures() {
        return failures;
    }

    public Burst burst() {
        return burst;
    }

    public PartitionAppends appends() {
        return appends;
    }

    public PartitionWrites writes() {
        return writes;
    }

    public ShardFlushes flushes() {
        return flushes;
    }

    public ColdReadGate coldReads() {
        return coldReads;
    }

    public RetentionSteps retention() {
        return retention;
    }

    public ReplicatedPartitions replicated() {
        return replicated;
    }

    public HandOvers handOvers() {
        return handOvers;
    }

    DelayedPartitions delayed() {
        return delayed;
    }

    /** For the package {@code logs} and a {@link LeadGate} only. */
    public PartitionLifecycle lifecycle() {
        return lifecycle;
    }

    /** Tells if leaders may send consumers to the followers on this shard. */
    public BooleanSupplier expectsConsumers() {
        return expectsConsumers;
    }

    public ProgressWaits waits() {
        return waits;
    }

    public EarlyRequests early() {
        return early;
    }

    public DirtyCheckpoints dirtyCheckpoints() {
        return dirtyCheckpoints;
    }

    /** True while a user watches who writes to the partition. Only the shard may ask. */
    public boolean countsClientsOf(TopicPartition partition) {
        return clients != null && clients.isWatched(partition);
    }

    /** Only the shard may ask, since the first call creates the counts. */
    public ClientCounts clients() {
        if (clients == null) {
            clients = new ClientCounts();
        }
        return clients;
    }
}
