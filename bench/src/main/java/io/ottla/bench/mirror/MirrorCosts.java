package io.ottla.bench.mirror;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.startup.Launcher;
import io.ottla.bench.turns.Figures;
import io.ottla.bench.turns.Turns;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Copies one backlog by Ottla's mirror, and by MirrorMaker 2 into Kafka. Also times a planned promotion. */
public final class MirrorCosts {
    static final String RATE = "rate, MB/s";

    /** The first third of the records warms the processes up. */
    private static final int WARM_RECORDS = Backlog.RECORDS / 3;

    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(10);

    private final Target source;

    MirrorCosts(Target source) {
        this.source = source;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        new Launcher(Installation.ottlaHome()).prepare();
        Path folder = Files.createTempDirectory("ottla-bench");
        try (Backlog source = new Backlog(folder)) {
            Turns.run(arguments, new MirrorCosts(source.broker)::turn);
        }
        TemporaryFolders.delete(List.of(folder));
    }

    void turn(TargetKind kind, Path folder, Figures figures) throws IOException, InterruptedException {
        TargetSettings settings =
                TargetSettings.in(folder).with(ReferenceJvm.STOCK).with("auto.create.topics.enable", "false");
        if (kind == TargetKind.OTTLA) {
            try (Target target = kind.create(settings.with("ottla.mirror.old.bootstrap.servers", source.bootstrap()))) {
                target.start();
                Process start = mirror(target, "start", "old", "--topics", Backlog.TOPIC);
                measure(target, List.of(target.pid()), figures);
                succeed(start);
                figures.add("hold of a moved producer, s", kind, hold(target));
            }
            return;
        }
        try (Target target = kind.create(settings)) {
            target.start();
            createTopicsAt(target);
            Process copier = mirrorMaker(target, folder);
            try {
                measure(target, List.of(target.pid(), copier.pid()), figures);
            } finally {
                copier.destroyForcibly().waitFor();
                target.kill();
            }
        }
    }

    /** MirrorMaker would ask for all topics at once, and Kafka refuses that with 10,000 partitions. */
    private void createTopicsAt(Target target) throws InterruptedException {
        try (Admin from = Backlog.admin(source);
                Admin to = Backlog.admin(target)) {
            for (var topic : from.describeTopics(from.listTopics().names().get())
                    .allTopicNames()
                    .get()
                    .values()) {
                if (topic.name().startsWith(Backlog.TOPIC)) {
                    to.createTopics(List.of(new NewTopic(
                                    topic.name(), topic.partitions().size(), (short) 1)))
                            .all()
                            .get();
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the topics for MirrorMaker cannot be created", e);
        }
    }

    private static void measure(Target target, List<Long> pids, Figures figures) throws InterruptedException {
        try (Admin admin = Backlog.admin(target)) {
            long first = await(admin, WARM_RECORDS);
            long begunNs = System.nanoTime();
            long cpuMs = ProcessUsage.of(pids).cpuMs();
            double megabytes = (await(admin, Backlog.RECORDS) - first) * Backlog.RECORD_BYTES / 1e6;
            double seconds = (System.nanoTime() - begunNs) / 1e9;
            ProcessUsage after = ProcessUsage.of(pids);
            figures.add("CPU of target and copier, ms/MB", target.kind(), (after.cpuMs() - cpuMs) / megabytes);
            figures.add(RATE, target.kind(), megabytes / seconds);
            figures.add("resident memory, MiB", target.kind(), after.residentKib() / 1024.0);
        }
    }

    static long await(Admin admin, long records) throws InterruptedException {
        long begunNs = System.nanoTime();
        while (true) {
            long askedNs = System.nanoTime();
            long found = Backlog.recordsAt(admin);
            if (found >= records) {
                return found;
            }
            if (System.nanoTime() - begunNs > PATIENCE_NS) {
                throw new IllegalStateException("only " + found + " records were copied");
            }
            // To count thousands of partitions takes CPU time from the copier.
            Thread.sleep(Math.clamp(2 * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNs), 50, 2_000));
        }
    }

    /** The time from a producer's move, at which the command is typed, to its first acknowledgement. */
    private static double hold(Target target) throws IOException, InterruptedException {
        succeed(mirror(target, "promote", "old", "--prepare"));
        try (var producer = Backlog.producer(target)) {
            long begunNs = System.nanoTime();
            var sent = producer.send(new ProducerRecord<>(Backlog.TOPIC, new byte[1]));
            Process promotion = mirror(target, "promote", "old");
            sent.get();
            double seconds = (System.nanoTime() - begunNs) / 1e9;
            succeed(promotion);
            return seconds;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the moved producer has failed", e);
        }
    }

    static Process mirror(Target target, String... words) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("sh", Installation.ottlaHome().resolve("bin/ottla").toString(), "mirror"));
        command.addAll(List.of(words));
        command.addAll(List.of("--bootstrap-server", target.bootstrap()));
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    static void succeed(Process command) throws InterruptedException {
        if (command.waitFor() != 0) {
            throw new IllegalStateException("ottla mirror has failed");
        }
    }

    /** MirrorMaker gets a task for each core and large batches, which its defaults lack. */
    private Process mirrorMaker(Target target, Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("mirror.properties"), """
                clusters=old,new
                old.bootstrap.servers=%s
                new.bootstrap.servers=%s
                old->new.enabled=true
                old->new.topics=%s.*
                emit.heartbeats.enabled=false
                offset-syncs.topic.location=target
                replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
                tasks.max=%d
                new.producer.batch.size=262144
                new.producer.linger.ms=5
                replication.factor=1
                checkpoints.topic.replication.factor=1
                heartbeats.topic.replication.factor=1
                offset-syncs.topic.replication.factor=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                config.storage.replication.factor=1
                """.formatted(
                        source.bootstrap(),
                        target.bootstrap(),
                        Backlog.TOPIC,
                        Runtime.getRuntime().availableProcessors()));
        return new ProcessBuilder(
                        Installation.java().toString(),
                        "-Xms256M",
                        "-Xmx2G",
                        "-XX:+UseG1GC",
                        "-Dlog4j2.configurationFile=" + Installation.referenceLogging("tools"),
                        "-cp",
                        Installation.referenceClassPath("mirror-maker"),
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("mirror.log").toFile())
                .start();
    }
}
