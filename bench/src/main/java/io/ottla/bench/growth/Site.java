package io.ottla.bench.growth;

import io.ottla.compat.Installation;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes and the files of one size. Each is made when a case first needs it. */
final class Site implements AutoCloseable {
    private final Path folder;
    private final int scale;
    private final Shell shell;
    private final TargetSettings mainSettings;
    private final TargetSettings spareSettings;
    private final List<Integer> ports = FreePorts.pick(2);
    private final List<Target> nodes = new ArrayList<>();
    private final Map<String, Object> made = new HashMap<>();
    private int names;

    /** Makes something that several cases share. */
    interface Maker<T> {
        T make() throws Exception;
    }

    /** @param scale 1 for the usual size */
    Site(Path folder, int scale, Shell shell) throws IOException {
        this.folder = folder;
        this.scale = scale;
        this.shell = shell;
        this.mainSettings = settingsIn("main");
        this.spareSettings = settingsIn("spare");
    }

    private TargetSettings settingsIn(String name) throws IOException {
        return TargetSettings.in(Files.createDirectories(folder.resolve(name)))
                .withOttlaHeap("1g")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
    }

    Shell shell() {
        return shell;
    }

    int scaled(int usual) {
        return usual * scale;
    }

    /** Joins {@code usual} times the scale copies of a text, each with its index in the place of {@code #}. */
    String each(int usual, String separator, String text) {
        return IntStream.range(0, scaled(usual))
                .mapToObj(index -> text.replace("#", Integer.toString(index)))
                .collect(Collectors.joining(separator));
    }

    /** Returns a name that no earlier run has used, and that begins no other. */
    String newName() {
        return "new" + names++ + "x";
    }

    Path newPath() {
        return folder.resolve(newName());
    }

    Path file(String text) throws IOException {
        return Files.writeString(newPath(), text);
    }

    <T> T once(String name, Class<T> type, Maker<T> maker) throws Exception {
        if (!made.containsKey(name)) {
            made.put(name, maker.make());
        }
        return type.cast(made.get(name));
    }

    /** The node with all that {@link Stock#fill} makes, the console, the registry and tiered storage. */
    Target main() throws Exception {
        Target node = once(
                "main",
                Target.class,
                () -> start(withBucket(mainSettings)
                        .without("super.users")
                        .with("allow.everyone.if.no.acl.found", "true")
                        .with("ottla.console.listener", "localhost:" + ports.getFirst())
                        .with("ottla.console.writes", "admin")
                        .with("ottla.schemas.listener", "localhost:" + ports.getLast())
                        .with("ottla.traffic.accounting.enable", "true")
                        .with("group.consumer.max.session.timeout.ms", "3600000")
                        .with("group.consumer.session.timeout.ms", "3600000")
                        .with("ottla.mirror.spare.bootstrap.servers", addressOf(spareSettings))));
        return once("stock", Target.class, () -> {
            new Stock(this, node).fill();
            return node;
        });
    }

    /** A node that is empty at first, for mirrors and restores. */
    Target spare() throws Exception {
        return once(
                "spare",
                Target.class,
                () -> start(spareSettings.with("ottla.mirror.main.bootstrap.servers", addressOf(mainSettings))));
    }

    /** A node of another cluster, which reads the bucket of the {@link #main} node. */
    Target heir() throws Exception {
        return once("heir", Target.class, () -> start(withBucket(settingsIn("heir"))));
    }

    private TargetSettings withBucket(TargetSettings settings) throws IOException {
        return settings.with("remote.log.storage.system.enable", "true")
                .with("remote.log.manager.task.interval.ms", "1000")
                .with(
                        "rsm.config.storage.root",
                        Files.createDirectories(bucket()).toString());
    }

    /** The first of two brokers that form a cluster. */
    Target pair() throws Exception {
        return once("pair", Target.class, () -> {
            ProcessCluster cluster = ProcessCluster.in(Files.createDirectories(folder.resolve("pair")))
                    .size(2)
                    .controllers(1)
                    .program(Site::process)
                    .start();
            nodes.addAll(cluster.nodes());
            return cluster.node(1);
        });
    }

    /** Starts a further node, which the caller may stop. */
    Target startNew() throws IOException {
        return start(settingsIn(newName()));
    }

    private Target start(TargetSettings settings) {
        Target node = process(settings);
        nodes.add(node);
        node.start();
        return node;
    }

    private static Target process(TargetSettings settings) {
        return new OttlaProcess(settings, Installation.ottlaHome(), WarmJvm.STEADY);
    }

    private static String addressOf(TargetSettings settings) {
        return settings.host() + ":" + settings.port();
    }

    Stock stock() throws Exception {
        return new Stock(this, main());
    }

    Path bucket() {
        return folder.resolve("bucket");
    }

    /** The settings of the {@link #main} node. */
    Path config() {
        return mainSettings.workFolder().resolve("server.properties");
    }

    String console() {
        return "http://localhost:" + ports.getFirst();
    }

    String registry() {
        return "http://localhost:" + ports.getLast();
    }

    /** Returns the job that runs a command against the {@link #main} node. */
    Case.Job ottla(String line) throws Exception {
        return ottla(main(), line);
    }

    Case.Job ottla(Target node, String line) {
        return () -> shell.run(line + " --bootstrap-server " + node.bootstrap());
    }

    /** Returns the job that runs a command which asks no node. */
    Case.Offline offline(String line) {
        return () -> shell.run(line);
    }

    List<Long> pids() {
        return nodes.stream().filter(Target::isRunning).map(Target::pid).toList();
    }

    @Override
    public void close() {
        nodes.forEach(Target::close);
    }
}
