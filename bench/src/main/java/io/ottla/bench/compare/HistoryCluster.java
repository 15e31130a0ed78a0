package io.ottla.bench.compare;

import io.ottla.bench.history.OldTopics;
import io.ottla.bench.history.ThreeNodes;
import io.ottla.bench.proc.DiskLimits;
import io.ottla.bench.proc.PageCache;
import io.ottla.bench.stock.Applications;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/** A {@link RateCluster} with {@link OldTopics}, {@link DiskLimits} and Java clients for fresh records. For use by one thread. */
final class HistoryCluster implements Closeable {
    private static final int FRESH_PARTITIONS = 12;
    private static final int WARM_UP_RECORDS_PER_S = 1_000;

    /** Slower work fails its case. */
    private static final long BYTES_PER_S_MIN = 10_000_000;

    private static final String CONTROLLED_SHUTDOWN = "controlled.shutdown.enable";

    /** Only the cases move leaders, and upkeep begins soon. At a stop of all nodes, Kafka's last would wait for a controller. */
    private static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry("auto.leader.rebalance.enable", "false"),
            Map.entry("offsets.topic.replication.factor", "3"),
            Map.entry("offsets.topic.num.partitions", "3"),
            Map.entry("log.cleaner.backoff.ms", "500"),
            Map.entry("log.initial.task.delay.ms", "0"),
            Map.entry(CONTROLLED_SHUTDOWN, "false"));

    private final Turn turn;
    private final RateCluster rates;
    private final Admin admin;
    private final Patience patience;
    private final OldTopics topics;
    private final DiskLimits limits = new DiskLimits();
    private final Map<Step, Integer> rounds = new HashMap<>();
    private Applications applications;

    /** A step that needs an old topic. A cluster gets only the topics of the run's steps. */
    interface TopicStep extends Step {
        OldTopics.Kind kind();
    }

    HistoryCluster(Turn turn, Path parent, boolean hasTls) throws IOException {
        this.turn = turn;
        long sizeBytes = (long) (turn.scale().choices().history().gigabytes()
                * 1e9
                / turn.scale().divisor());
        topics = new OldTopics(sizeBytes);
        turn.results().note("Each old topic has " + sizeBytes / 1_000_000 + " MB.");
        patience = new Patience(Duration.ofMinutes(1).plusSeconds(sizeBytes / BYTES_PER_S_MIN));
        rates = new RateCluster(turn, parent, Duration.ZERO, hasTls, SETTINGS);
        admin = Admin.create(rates.connection());
    }

    void start() throws IOException, InterruptedException {
        Set<OldTopics.Kind> kinds = EnumSet.noneOf(OldTopics.Kind.class);
        for (Case one : turn.family().cases()) {
            if (one.step() instanceof TopicStep step) {
                kinds.add(step.kind());
            }
        }
        if (!kinds.isEmpty()) {
            rates.start();
            topics.write(
                    nodes(),
                    kinds,
                    Math.min(turn.family().rounds(), turn.scale().rounds()));
        }
        ProcessCluster cluster = rates.cluster().processes();
        for (int id : cluster.ids()) {
            cluster.configure(id, limited(cluster.node(id).settings()).with(CONTROLLED_SHUTDOWN, "true"));
        }
        settle();
    }

    private TargetSettings limited(TargetSettings node) {
        boolean limitsWrites = turn.scale().choices().history().limitsWrites();
        try {
            List<String> launcher = limits.add(node.workFolder(), limitsWrites);
            turn.results().note(DiskLimits.describe(limitsWrites));
            return node.at(new BrokerNetwork(node.host(), launcher));
        } catch (IOException e) {
            turn.results().note("The disks are NOT limited, which needs root and cgroup v1: " + e);
            return node;
        }
    }

    /** Ends the effects of earlier cases, also of failed ones: stopped nodes, moved leaders and unwritten pages. */
    void settle() throws IOException, InterruptedException {
        ProcessCluster cluster = rates.cluster().processes();
        cluster.start(cluster.ids().stream()
                .filter(id -> !cluster.node(id).isRunning())
                .toList());
        rates.removeLoad();
        nodes().settle();
        PageCache.flush(nodes().all().getFirst().dataFolder());
    }

    /** The clients of the fresh records. The first call starts them, and warms up the nodes. */
    Applications applications() throws IOException, InterruptedException {
        if (applications == null) {
            applications = Applications.withoutLogin(rates.connection(), FRESH_PARTITIONS);
            applications.start();
            rates.warmUps().once(applications, time -> send(WARM_UP_RECORDS_PER_S, time));
        }
        return applications;
    }

    /** Sends fresh records for a while, and waits until they are read. */
    void send(int recordsPerSecond, Duration time) throws InterruptedException {
        applications.send(recordsPerSecond);
        try {
            Thread.sleep(time);
        } finally {
            applications.finish();
        }
    }

    /** Counts a round of this step, and returns the number of its earlier ones. */
    int nextRound(Step step) {
        return rounds.merge(step, 1, Integer::sum) - 1;
    }

    ThreeNodes nodes() {
        return new ThreeNodes(rates.cluster().processes(), admin, patience);
    }

    List<Long> runningPids() {
        return nodes().all().stream().filter(Target::isRunning).map(Target::pid).toList();
    }

    OldTopics topics() {
        return topics;
    }

    RateCluster rates() {
        return rates;
    }

    @Override
    public void close() throws IOException {
        try (limits;
                rates) {
            admin.close(Duration.ZERO);
            if (applications != null) {
                applications.close();
            }
        }
    }
}
