package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an {@link Outbox} for each group and partition that has letters to write. Each shard uses only its own. */
public final class DeadLetterWriter implements DeadLetters {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);

    private final Partitions partitions;
    private final Supplier<ClusterView> views;
    private final LetterSender sender;
    private final List<OfShard> shards;

    private record OfShard(Map<Outbox.Source, Outbox> outboxes, LineLimit lines) {
        OfShard() {
            this(new ConcurrentHashMap<>(), new LineLimit(more -> LOG.warn("Dead letters failed {} more times", more)));
        }
    }

    public DeadLetterWriter(Partitions partitions, Supplier<ClusterView> views, LetterSender sender) {
        this.partitions = partitions;
        this.views = views;
        this.sender = sender;
        this.shards = partitions.shards().stream().map(shard -> new OfShard()).toList();
    }

    @Override
    public void write(
            String groupId, Partition source, List<DeadLetters.Range> records, ShardTurn turn, DeadLetters.Done done) {
        ShardWiring wiring = partitions.wiringOf(source.name());
        OfShard own = shards.get(wiring.shard().index());
        var key = new Outbox.Source(groupId, source, source.leadership().epoch());
        Outbox outbox = own.outboxes().get(key);
        if (outbox == null) {
            outbox = new Outbox(
                    key,
                    wiring,
                    views,
                    sender,
                    own.lines(),
                    () -> own.outboxes().remove(key));
            own.outboxes().put(key, outbox);
            outbox.begin();
        }
        outbox.add(records, done);
    }

    @Override
    public List<Wait> waits() {
        return shards.stream()
                .flatMap(own -> own.outboxes().values().stream())
                .flatMap(outbox -> outbox.lastingWait().stream())
                .toList();
    }
}
