package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The damaged logs of a node that no other can join, and that therefore has no repairs to tell of them. */
public final class LoneDamage {
    private static final long LOOK_EVERY_MS = 5_000;

    private final Map<TopicPartition, OffsetRange> damage = new ConcurrentHashMap<>();

    /** The first damage of each log. Any thread may ask. */
    public Map<TopicPartition, OffsetRange> byLog() {
        return new TreeMap<>(damage);
    }

    /** Notes the present and the later damage of a shard's logs. Called on that shard. */
    public void watch(PartitionTable table, PartitionFailures failures, ShardTurn turn) {
        table.allUnsorted().forEach(partition -> look(table, partition.name(), turn));
        failures.onDamage((partition, later) -> {
            if (!damage.containsKey(partition.name())) {
                look(table, partition.name(), later);
            }
        });
    }

    /** Damage ends with its records, or when the disk reads them after all. */
    private void look(PartitionTable table, TopicPartition name, ShardTurn turn) {
        Partition partition = table.online(name);
        if (partition == null || !partition.log().health().isDamaged()) {
            damage.remove(name);
            return;
        }
        damage.put(name, partition.log().health().damage().getFirst());
        turn.timers().at(turn.nowMs() + LOOK_EVERY_MS, nowMs -> look(table, name, turn));
    }
}
