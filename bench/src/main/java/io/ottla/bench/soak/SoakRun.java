package io.ottla.bench.soak;

import io.ottla.bench.soak.cluster.Cluster;
import io.ottla.bench.soak.cluster.Node;
import io.ottla.bench.soak.fault.FaultKind;
import io.ottla.bench.soak.fault.Harm;
import io.ottla.bench.soak.fault.Round;
import io.ottla.bench.soak.fault.Rounds;
import io.ottla.bench.soak.history.Event.Began;
import io.ottla.bench.soak.history.Event.Calm;
import io.ottla.bench.soak.history.Event.Counted;
import io.ottla.bench.soak.history.Event.GaveUp;
import io.ottla.bench.soak.history.Event.LeftOut;
import io.ottla.bench.soak.history.Recorder;
import io.ottla.bench.soak.load.Load;
import io.ottla.bench.soak.load.Stage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One run, in rounds: a fault or two, then calm until the cluster is healthy and each application has gone on, then a
 * sample of the gauges. The first wait that is in vain ends the faults.
 */
final class SoakRun {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration ROUND_WITHOUT_FAULT = Duration.ofSeconds(20);
    private static final Duration REST = Duration.ofSeconds(10);

    /** The counters of the nodes that have to rise in each run. */
    private static final Map<String, String> REQUIRED = new TreeMap<>(Map.of(
            "compactions", "ottla_log_cleaner_compactions_total",
            "rebalances of the share group", "ottla_group_coordinator_share_group_rebalances_total",
            "remote reads, in bytes", "ottla_tier_downloaded_bytes_total",
            "uploads of segments", "ottla_tier_uploaded_segments_total"));

    private static final Map<String, String> OPTIONAL = new TreeMap<>(Map.of(
            "elections that compared logs", "ottla_cluster_elections_by_logs_total",
            "hangs of disks that were noticed", "ottla_disk_hangs_total",
            "remote segments that expired", "ottla_tier_deleted_segments_total",
            "repairs of replicas", "ottla_replica_repairs_total",
            "replicas that left the ISR", "ottla_isr_shrinks_total",
            "unclean elections", "ottla_cluster_unclean_elections_total"));

    private final Plan plan;
    private final PrintStream out;
    private final Recorder recorder;
    private final Cluster cluster;
    private final Stage stage;
    private final Load load;
    private long beganNanos = System.nanoTime();

    private SoakRun(Plan plan, PrintStream out, Recorder recorder, Cluster cluster, Stage stage, Load load) {
        this.plan = plan;
        this.out = out;
        this.recorder = recorder;
        this.cluster = cluster;
        this.stage = stage;
        this.load = load;
    }

    /** Runs the plan in an empty folder, and returns the history's file. Prints a line for each round. */
    static Path run(Plan plan, Path folder, PrintStream out) throws IOException, InterruptedException {
        Path file = folder.resolve("history.tsv");
        try (Recorder recorder = new Recorder(file);
                Cluster cluster = new Cluster(recorder, plan.aged())) {
            cluster.found(folder, Rounds.steadyNode(plan.seed()), plan.cores());
            cluster.age(plan.seed());
            try (Stage stage = new Stage(recorder, cluster.clientSettings(), folder, plan.acks(), plan.slowdown());
                    Load load = new Load(
                            stage, cluster.registries(), cluster.restProxies(), cluster.secondSite(), plan.seed())) {
                new SoakRun(plan, out, recorder, cluster, stage, load).run();
            }
        }
        return file;
    }

    private void run() throws IOException, InterruptedException {
        Rounds rounds = new Rounds(possibleFaults(), plan.seed());
        Node steady = cluster.nodes().get(Rounds.steadyNode(plan.seed()) - 1);
        try {
            begin();
            while (elapsed().compareTo(plan.time()) < 0) {
                Optional<Round> round = rounds.next(isPast(1));
                if (round.isPresent()) {
                    play(round.get());
                    Thread.sleep(REST.multipliedBy(plan.slowdown() - 1));
                } else {
                    Thread.sleep(ROUND_WITHOUT_FAULT);
                }
                cluster.sample(isPast(2) ? "last" : "half", steady);
            }
            load.drain();
            awaitHealth();
            cluster.checkOldRecords();
        } catch (IllegalStateException | AssertionError stuck) {
            recorder.note(new GaveUp(stuck.getMessage()));
            cluster.dumpThreads();
        }
        REQUIRED.forEach((work, counter) -> recorder.note(new Counted(work, cluster.total(counter), true)));
        OPTIONAL.forEach((work, counter) -> recorder.note(new Counted(work, cluster.total(counter), false)));
    }

    /** The planned time begins once all works, which takes long on a busy machine. */
    private void begin() throws InterruptedException {
        try {
            awaitHealth();
            awaitProgress(beganNanos);
        } finally {
            beganNanos = System.nanoTime();
            recorder.note(new Began(plan.seed(), plan.time().toMillis(), System.currentTimeMillis()));
        }
    }

    private List<FaultKind> possibleFaults() {
        List<FaultKind> possible = new ArrayList<>();
        for (FaultKind kind : FaultKind.values()) {
            Optional<String> obstacle = plan.faults().contains(kind)
                    ? kind.needs().stream()
                            .filter(means -> !cluster.has(means))
                            .map(means -> "needs " + means.description())
                            .findFirst()
                    : Optional.of("not in --faults");
            obstacle.ifPresentOrElse(
                    reason -> recorder.note(new LeftOut(kind.name(), reason)), () -> possible.add(kind));
        }
        return possible;
    }

    private void play(Round round) throws IOException, InterruptedException {
        boolean destroys = round.kind().harm() == Harm.DESTROYS;
        if (destroys) {
            if (!stage.moves().tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("a move did not end");
            }
            awaitHealth();
        }
        out.printf("%5d s  %s", elapsed().toSeconds(), round);
        out.flush();
        round.strike(cluster, recorder);
        recorder.note(new Calm());
        long calmNanos = System.nanoTime();
        try {
            awaitHealth();
            if (destroys) {
                stage.moves().release();
            }
            awaitProgress(calmNanos);
        } finally {
            out.printf("; then waited %d s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - calmNanos));
        }
    }

    private void awaitHealth() throws InterruptedException {
        await("a healthy cluster", cluster::trouble);
    }

    private void awaitProgress(long sinceNanos) throws InterruptedException {
        await(
                "progress",
                () -> Optional.of(String.join(", ", load.idleSince(sinceNanos))).filter(idle -> !idle.isEmpty()));
    }

    private static void await(String what, Supplier<Optional<String>> obstacles) throws InterruptedException {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        for (Optional<String> obstacle = obstacles.get(); obstacle.isPresent(); obstacle = obstacles.get()) {
            if (System.nanoTime() - endNanos > 0) {
                throw new IllegalStateException(
                        "waited " + PATIENCE.toSeconds() + " s for " + what + ": " + obstacle.get());
            }
            Thread.sleep(LOOK_EVERY);
        }
    }

    private boolean isPast(int quarters) {
        return elapsed().compareTo(plan.time().multipliedBy(quarters).dividedBy(4)) >= 0;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }
}
