package io.ottla.bench.compare;

import io.ottla.bench.load.LoadOptions;
import io.ottla.bench.load.LoadReport;
import io.ottla.bench.load.LoadRun;
import io.ottla.bench.proc.FullMemory;
import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs the rounds of a {@link Family} of benchmark cases on one {@link Contestant}. A broker that the cases share is started
 * when the first case needs it. It stays for all rounds, since its JIT compilers need minutes. For use by one thread.
 */
final class Turn implements AutoCloseable {
    /**
     * The rate of warming up. At full speed, tens of gigabytes would fill the disk and the page cache before measuring
     * begins, and the code would not get warm faster.
     */
    private static final double WARM_UP_BYTES_PER_S = 150e6;

    private static final String WARM_UP_TOPIC = "warm";
    private static final long DELETED_WITHIN_NANOS = 10_000_000_000L;
    private static final long LOOK_EVERY_MS = 5;

    private final Contestant.Seeing contestant;
    private final Family family;
    private final Scale scale;
    private final Results results;
    private final Path parent;
    private final FullMemory memory;
    private final List<Brokers.Started> started = new ArrayList<>();
    private final Map<Setup, Target> prepared = new HashMap<>();
    private final Set<String> warmLoads = new HashSet<>();
    private final Map<Class<?>, Closeable> kept = new HashMap<>();
    private Target shared;
    private ProductionCluster production;

    /** Starts a broker with settings or metadata of its own. */
    interface Setup {
        Target start(Turn turn) throws IOException, InterruptedException;
    }

    /** Makes nodes with folders below {@code parent}, and does not start them. */
    interface Maker<T> {
        T make(Path parent) throws IOException;
    }

    /** Starts nodes, and makes them ready for the first round. */
    interface Starter<T> {
        void start(T nodes) throws IOException, InterruptedException;
    }

    Turn(Contestant contestant, Family family, Scale scale, Results results, Path parent, FullMemory memory) {
        this.contestant = new Contestant.Seeing(contestant, family.cores());
        this.family = family;
        this.scale = scale;
        this.results = results;
        this.parent = parent;
        this.memory = memory;
    }

    Contestant contestant() {
        return contestant;
    }

    TargetKind kind() {
        return contestant.kind();
    }

    Role role() {
        return contestant.role();
    }

    /** The family, with only the cases of this run. */
    Family family() {
        return family;
    }

    Scale scale() {
        return scale;
    }

    /** The results of the whole comparison so far, from all brokers. */
    Results results() {
        return results;
    }

    /** The name under which the results have a case of {@link CaseTable}. */
    String caseName(String inTable) {
        return contestant.cores().name(inTable);
    }

    void fillMemory() throws IOException {
        if (!scale.choices().isRough()) {
            memory.fill();
        }
    }

    /** The broker that the cases of the family share. */
    Target broker() throws IOException, InterruptedException {
        if (shared == null) {
            shared = fresh();
            Brokers.start(shared);
        }
        return shared;
    }

    /** The broker that this setup starts. Cases with the same setup share it. */
    Target broker(Setup setup) throws IOException, InterruptedException {
        Target target = prepared.get(setup);
        if (target == null) {
            target = setup.start(this);
            prepared.put(setup, target);
        }
        return target;
    }

    /** The cluster of three nodes that the cases of the family share. */
    Cluster cluster() throws IOException, InterruptedException {
        return kept(Cluster.class, folder -> Cluster.create(contestant, folder), Cluster::start);
    }

    /** The nodes of this type that the cases of the family share. Nodes whose start fails are removed. */
    <T extends Closeable> T kept(Class<T> type, Maker<T> maker, Starter<T> starter)
            throws IOException, InterruptedException {
        if (!kept.containsKey(type)) {
            T nodes = maker.make(parent);
            try {
                starter.start(nodes);
            } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
                nodes.close();
                throw e;
            }
            kept.put(type, nodes);
        }
        return type.cast(kept.get(type));
    }

    /** Starts a new production cluster in place of the present one. If it is still cold after a round, it is removed. */
    ProductionCluster newProduction() throws IOException, InterruptedException {
        closeProduction();
        production = new ProductionCluster(contestant, scale, parent);
        try {
            production.start();
        } catch (RuntimeException | AssertionError e) {
            closeProduction();
            throw e;
        }
        return production;
    }

    /** The production cluster that the cases of the family share. It may come from the last round of an earlier stage. */
    ProductionCluster warmProduction() throws IOException, InterruptedException {
        ProductionCluster warmed = production == null ? newProduction() : production;
        warmed.warmUp();
        return warmed;
    }

    /** The warm-up for a load that does not watch the JIT compilers: long for the first call with a name, then short. */
    Duration warmUpOf(String load) {
        return Scale.duration(warmLoads.add(load) ? scale.settleSeconds() : scale.warmUpSeconds());
    }

    /** A separate broker for one case, with an empty folder. It is not started yet, and is removed after the round. */
    Target fresh() throws IOException {
        return fresh(Map.of());
    }

    /** A separate broker as {@link #fresh()} makes it, with additional server properties. */
    Target fresh(Map<String, String> properties) throws IOException {
        return fresh(properties, settings -> settings);
    }

    /** A separate broker whose properties depend on its folder and ports. */
    Target fresh(Map<String, String> properties, UnaryOperator<TargetSettings> more) throws IOException {
        return fresh(more.apply(Brokers.settings(parent, properties)));
    }

    /** A separate broker whose fsyncs {@link SlowWrites} can delay. */
    Target freshForSlowSyncs() throws IOException, InterruptedException {
        return fresh(SlowWrites.prepareSyncs(Brokers.settings(parent, Map.of())));
    }

    private Target fresh(TargetSettings settings) {
        Brokers.Started broker = Brokers.create(contestant, settings);
        started.add(broker);
        return broker.target();
    }

    /**
     * Puts load on the family's broker. The first load warms the broker up. The second load is measured, on another
     * topic. Each load deletes its topic at the end. Otherwise, the kernel would write the data to the disk during the
     * next load.
     *
     * @param options for the load generator, separated by blanks. {@code {data}} stands for the broker's data folder
     */
    LoadReport load(String options) throws IOException, InterruptedException {
        return load(broker(), options);
    }

    /** Puts load on {@code target}, as {@link #load(String)} does on the shared broker. */
    LoadReport load(Target target, String options) throws IOException, InterruptedException {
        return load(List.of(target), options);
    }

    /**
     * Puts load on a cluster, as {@link #load(String)} does on one broker. The first node leads all partitions, and the
     * others copy them. All nodes are measured.
     */
    LoadReport load(List<Target> nodes, String options) throws IOException, InterruptedException {
        warmUp(nodes, options);
        for (Target node : nodes) {
            awaitDeletion(node, WARM_UP_TOPIC);
        }
        fillMemory();
        return run(nodes, "measured", options, scale.warmUpSeconds(), 0, scale.seconds());
    }

    private void warmUp(List<Target> nodes, String options) throws IOException, InterruptedException {
        double rate = LoadOptions.parse(options.split(" ", -1)).rateOf(WARM_UP_BYTES_PER_S);
        run(nodes, WARM_UP_TOPIC, options + " --rate=" + rate, scale.warmUpSeconds(), scale.settleSeconds(), 0);
    }

    /** Waits until the files of a topic are deleted, which frees their part of the page cache. */
    static void awaitDeletion(Target target, String topic) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + DELETED_WITHIN_NANOS;
        while (hasFiles(target.dataFolder(), topic) && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(LOOK_EVERY_MS);
        }
    }

    private static boolean hasFiles(Path folder, String topic) throws IOException {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, topic + "*")) {
            return logs.iterator().hasNext();
        }
    }

    /** Runs one load, and deletes its topic. The times are in seconds. */
    static LoadReport run(
            List<Target> nodes, String topic, String options, double warmUp, double settle, double seconds)
            throws IOException, InterruptedException {
        Target first = nodes.getFirst();
        List<String> words = new ArrayList<>(List.of(
                "--broker=" + first.bootstrap(),
                "--pid=" + nodes.stream().map(node -> Long.toString(node.pid())).collect(Collectors.joining(",")),
                "--topic=" + topic,
                "--delete",
                "--warm-up=" + warmUp,
                "--settle=" + settle,
                "--seconds=" + seconds));
        words.addAll(
                List.of(options.replace("{data}", first.dataFolder().toString()).split(" ", -1)));
        return LoadRun.of(LoadOptions.parse(words.toArray(String[]::new)));
    }

    /** Removes the brokers that single cases have started. */
    void endRound() throws IOException {
        for (Brokers.Started broker : List.copyOf(started)) {
            if (broker.target() != shared && !prepared.containsValue(broker.target())) {
                started.remove(broker);
                broker.close();
            }
        }
        if (production != null && !production.isWarm()) {
            closeProduction();
        }
    }

    private void closeProduction() throws IOException {
        ProductionCluster closed = production;
        production = null;
        if (closed != null) {
            closed.close();
        }
    }

    /** Removes all brokers. A second call does nothing. */
    @Override
    public void close() throws IOException {
        shared = null;
        prepared.clear();
        endRound();
        for (Closeable nodes : kept.values()) {
            nodes.close();
        }
        kept.clear();
        closeProduction();
    }
}
