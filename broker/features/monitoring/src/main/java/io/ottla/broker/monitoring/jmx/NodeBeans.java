package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.metrics.BeanValue;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.NetworkProbe;
import io.ottla.broker.net.dispatch.RequestProbe;
import io.ottla.broker.net.dispatch.quota.QuotaProbe;
import io.ottla.broker.peer.PeerProbe;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Metadata;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All beans of one node. The thread that starts the node adds its parts, each before it begins to work. */
public final class NodeBeans implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBeans.class);

    /** The heap that allows one more bean of a partition. Most of it is for an exporter in this JVM, during a scrape. */
    private static final long HEAP_PER_GAUGE = 4_800;

    /** The same for a bean of a topic or a quota, which keeps recent values. */
    private static final long HEAP_PER_METER = 40_000;

    private static final Duration SHARD_PATIENCE = Duration.ofMillis(500);

    private final MBeanServer server;
    private final ObjectName claim;
    private final MetricsRegistry metrics;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("ottla-mbeans").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final Registry registry;
    private final RequestBeans requests;
    private final QuotaBeans quotas;
    private final RaftChannelBean raftChannel;

    private NodeBeans(MBeanServer server, ObjectName claim, MetricsRegistry metrics) {
        this.server = server;
        this.claim = claim;
        this.metrics = metrics;
        this.registry = new Registry(server, task -> thread.execute(() -> logFailure(task)), System::nanoTime);
        this.requests = new RequestBeans(registry);
        this.quotas = new QuotaBeans(registry, Runtime.getRuntime().maxMemory() / HEAP_PER_METER);
        this.raftChannel = new RaftChannelBean(registry.clockNs());
        var unused = thread.scheduleWithFixedDelay(
                () -> logFailure(registry::tick), Ticking.PERIOD_S, Ticking.PERIOD_S, TimeUnit.SECONDS);
    }

    /** The executor would keep an exception to itself, and end the ticks. */
    private static void logFailure(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("Some MBeans are missing or outdated", e);
        }
    }

    /** Kafka's names allow one node in a JVM. Returns empty while another node has them. */
    public static Optional<NodeBeans> open(int nodeId, long nowMs, MetricsRegistry metrics) {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Bean<?> claim = ProcessBeans.appInfo(nowMs);
        try {
            server.registerMBean(claim, claim.name());
        } catch (JMException taken) {
            LOG.info("Node {} has no MBeans, because another node in this JVM has their names", nodeId);
            return Optional.empty();
        }
        NodeBeans beans = new NodeBeans(server, claim.name(), metrics);
        beans.registry.add(() -> List.of(ProcessBeans.appInfo(nodeId, nowMs)));
        return Optional.of(beans);
    }

    /** The probe for the requests of all servers. */
    public RequestProbe requests() {
        return requests;
    }

    /** The probe for the quotas of clients. */
    public QuotaProbe quotas() {
        return quotas;
    }

    /** The probe for the connections that this node opens as a member of the quorum. */
    public PeerProbe raftChannel() {
        return raftChannel;
    }

    /**
     * Adds the listeners of a server, and returns the probe for it.
     *
     * @param isMain true for the one server whose I/O loops stand for the node's
     */
    public NetworkProbe addServer(List<BoundListener> listeners, boolean isMain) {
        NetworkBeans beans = new NetworkBeans(registry, listeners);
        if (isMain) {
            beans.showIdleShare();
        }
        return beans;
    }

    public void addBroker(Shards shards, ClusterViews views, LogDirs dirs, Supplier<BrokerState> state) {
        List<Path> folders = Stream.concat(dirs.online().stream().map(LogDir::path), dirs.offline().stream())
                .toList();
        BrokerBeans broker = new BrokerBeans(metrics, registry.clockNs());
        registry.add(() -> List.of(Bean.gauge(
                "kafka.server:type=KafkaServer,name=BrokerState",
                () -> state.get().number())));
        registry.add(() -> ProcessBeans.ofRole("KafkaServer", dirs.clusterId()));
        registry.add(() -> broker.ofReplicas(views));
        registry.add(() -> broker.ofShards(shards));
        registry.add(() -> broker.ofFolders(folders, dirs::offline));
        registry.add(broker::ofCleaner);
        registry.add(() -> GroupBeans.of(metrics, registry.clockNs()));
    }

    public void addPartitions(PartitionService service) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        TrafficBeans traffic = new TrafficBeans(registry, heapBytes / HEAP_PER_METER);
        PartitionBeans.watch(service, registry, heapBytes / HEAP_PER_GAUGE, traffic, SHARD_PATIENCE);
    }

    public void addValues(List<BeanValue> values) {
        registry.add(new PartBeans(values, registry.clockNs())::all);
    }

    public void addQuorum(Metadata metadata) {
        registry.add(() -> List.of(new RaftBean(metadata::quorum, registry.clockNs()).bean(), raftChannel.bean()));
    }

    public void addController(Metadata metadata) {
        registry.add(() -> ControllerBeans.ofController(metadata, metrics, registry.clockNs()));
        registry.add(
                () -> ProcessBeans.ofRole("ControllerServer", metadata.image().clusterId()));
    }

    /** Waits until the MBean server has all changes so far. */
    public void awaitChanges() {
        CompletableFuture.runAsync(() -> {}, thread).join();
    }

    /** Removes all beans. Another node may then take their names. */
    @Override
    public void close() throws JMException {
        registry.close();
        thread.close();
        server.unregisterMBean(claim);
    }
}
