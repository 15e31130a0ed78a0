package io.ottla.broker.data.traffic;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts what each client sends to the watched partitions of one shard. A question begins a watch, which ends by itself
 * when no more questions come. The sums run on, so several users can ask at once. Owned by the shard.
 */
public final class ClientCounts {
    static final long WATCH_MS = 10_000;
    static final int PARTITIONS_MAX = 64;
    static final int CLIENTS_MAX = 64;

    private final Map<TopicPartition, Watch> watches = new HashMap<>();

    private record Watch(Tally<ClientName> clients, Timers.Timer end) {}

    /** Begins or prolongs a watch, and returns its sums. Returns empty if too many other partitions are watched. */
    public Optional<ClientTraffic> watch(TopicPartition partition, ShardTurn turn) {
        Watch running = watches.get(partition);
        if (running != null) {
            running.end().cancel();
        } else if (watches.size() == PARTITIONS_MAX) {
            return Optional.empty();
        }
        Tally<ClientName> clients = running == null ? new Tally<>(CLIENTS_MAX) : running.clients();
        Timers.Timer end = turn.timers().at(turn.nowMs() + WATCH_MS, nowMs -> watches.remove(partition));
        watches.put(partition, new Watch(clients, end));
        return Optional.of(new ClientTraffic(clients.total(), clients.sums()));
    }

    public boolean isWatched(TopicPartition partition) {
        return watches.containsKey(partition);
    }

    /** Counts a batch for a {@linkplain #isWatched watched} partition. */
    public void count(TopicPartition partition, RequestContext sender, RecordBatch batch) {
        ClientName client = new ClientName(sender.clientId(), sender.principal().name());
        watches.get(partition).clients().add(client, new Volume(batch.recordCount(), batch.sizeInBytes()));
    }
}
