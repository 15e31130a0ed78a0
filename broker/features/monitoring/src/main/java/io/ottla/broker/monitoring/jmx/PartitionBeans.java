package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Gives each open log of a shard its beans: Kafka's {@code Log} and {@code Partition}. Owned by the shard. */
final class PartitionBeans implements PartitionWatcher {
    private static final String LOG = "kafka.log:type=Log,name=";
    private static final String PARTITION = "kafka.cluster:type=Partition,name=";
    private static final Map<String, Shape<Replica>> SHAPES = Map.of(
            LOG + "Size", ofLog(LogReadings.Figures::sizeBytes),
            LOG + "LogStartOffset", ofLog(LogReadings.Figures::logStartOffset),
            LOG + "LogEndOffset", ofLog(LogReadings.Figures::logEndOffset),
            LOG + "NumLogSegments", ofLog(LogReadings.Figures::segments),
            PARTITION + "LastStableOffsetLag", ofLog(LogReadings.Figures::unstableRecords),
            PARTITION + "ReplicasCount", ofLeader(Led::replicas),
            PARTITION + "InSyncReplicasCount", ofLeader(Led::inSync),
            PARTITION + "UnderReplicated", ofLeader(led -> led.inSync() < led.replicas() ? 1 : 0),
            PARTITION + "UnderMinIsr", ofLeader(led -> led.inSync() < led.minInSync() ? 1 : 0),
            PARTITION + "AtMinIsr", ofLeader(led -> led.inSync() == led.minInSync() ? 1 : 0));

    private final Registry.Room room;
    private final ClusterViews views;
    private final LogReadings readings;
    private final TrafficBeans traffic;
    private final Map<TopicPartition, Registry.Group> shown = new HashMap<>();

    /** @param replicas without those that a reassignment is still adding */
    private record Led(int replicas, int inSync, int minInSync) {}

    private record Replica(TopicPartition name, LogReadings.Copy log, ClusterViews views) {
        /** Empty unless this broker leads. */
        Optional<Led> led() {
            ClusterView view = views.current();
            PartitionRegistration known = view.image().topics().partition(name.topic(), name.partition());
            if (known == null || known.leader() != view.nodeId()) {
                return Optional.empty();
            }
            int all = known.replicas().size();
            int minInSync = Math.min(all, view.settingsOf(name.topic(), known).minInSyncReplicas());
            return Optional.of(
                    new Led(all - known.addingReplicas().size(), known.isr().size(), minInSync));
        }

        List<Bean<?>> beans() {
            String keys = ",topic=" + name.topic() + ",partition=" + name.partition();
            List<Bean<?>> beans = new ArrayList<>();
            SHAPES.forEach((metric, shape) -> beans.add(shape.bean(metric + keys, this)));
            return beans;
        }
    }

    private PartitionBeans(Registry.Room room, ClusterViews views, LogReadings readings, TrafficBeans traffic) {
        this.room = room;
        this.views = views;
        this.readings = readings;
        this.traffic = traffic;
    }

    /**
     * Watches all shards. Called before the first log opens.
     *
     * @param patience how long a scrape waits for each shard
     */
    static void watch(
            PartitionService service, Registry registry, long beansMax, TrafficBeans traffic, Duration patience) {
        Partitions partitions = service.partitions();
        partitions.reportTo(traffic);
        Registry.Room room = registry.room("partitions", beansMax);
        for (Shard shard : partitions.shards()) {
            LogReadings readings = new LogReadings(shard, registry.clockNs(), patience);
            PartitionBeans beans = new PartitionBeans(room, service.views(), readings, traffic);
            shard.send(turn -> partitions.tableOf(shard).watch(beans, turn));
        }
    }

    private static Shape<Replica> ofLog(Function<LogReadings.Figures, ?> figure) {
        return Shape.gauge(replica -> figure.apply(replica.log().read()));
    }

    /** Followers show 0, so that a sum over the brokers counts each partition once. */
    private static Shape<Replica> ofLeader(Function<Led, Integer> figure) {
        return Shape.gauge(replica -> replica.led().map(figure).orElse(0));
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void opened(Partition partition) {
        partition.reportTo(traffic);
        traffic.opened(partition.name());
        Replica replica = new Replica(partition.name(), readings.add(partition), views);
        Registry.Group beans = room.newGroup();
        beans.add(replica::beans);
        shown.put(partition.name(), beans);
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        if (partition.leadership().leads()) {
            traffic.forgetLag(partition.name());
        }
    }

    @Override
    public void gone(TopicPartition name) {
        Registry.Group beans = shown.remove(name);
        if (beans != null) {
            beans.remove();
            readings.remove(name);
            traffic.closed(name);
        }
    }
}
