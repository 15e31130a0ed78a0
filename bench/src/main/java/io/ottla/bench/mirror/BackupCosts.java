package io.ottla.bench.mirror;

import io.ottla.bench.load.Payload;
import io.ottla.bench.startup.Launcher;
import io.ottla.bench.turns.Figures;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.BackupCommand;
import io.ottla.compat.tool.ToolProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Saves and restores a backlog that MirrorMaker 2 copies too: in 6 partitions, and in 10,000. */
public final class BackupCosts {
    private static final int USUAL_ROUNDS = 3;
    private static final int MANY_TOPICS = 100;
    private static final int PARTITIONS_OF_EACH = 100;
    private static final double MEGABYTES = Backlog.RECORDS / 1e6 * Backlog.RECORD_BYTES;

    private final Figures figures = new Figures();
    private final long startedNs = System.nanoTime();
    private final Path folder;
    private final boolean comparesWithMirrorMaker;

    private BackupCosts(Path folder, boolean comparesWithMirrorMaker) {
        this.folder = folder;
        this.comparesWithMirrorMaker = comparesWithMirrorMaker;
    }

    /** @param arguments the number of rounds, {@code --many} and {@code --alone}; each may be left out */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean isOnlyMany = words.remove("--many");
        boolean isAlone = words.remove("--alone");
        if (words.size() > 1) {
            throw new IllegalArgumentException("usage: bench/backup [ROUNDS] [--many] [--alone]");
        }
        int rounds = words.isEmpty() ? USUAL_ROUNDS : Integer.parseInt(words.getFirst());
        new Launcher(Installation.ottlaHome()).prepare();
        Path folder = Files.createTempDirectory("ottla-bench");
        var costs = new BackupCosts(folder, !isAlone);
        if (!isOnlyMany) {
            costs.runWithFewPartitions(rounds);
        }
        costs.runWithManyPartitions(rounds);
        System.out.print(costs.figures.table());
        TemporaryFolders.delete(List.of(folder));
    }

    private void runWithFewPartitions(int rounds) throws IOException, InterruptedException, ExecutionException {
        tell("filling 6 partitions");
        try (Backlog source = new Backlog(folder.resolve("kafka"))) {
            for (int round = 0; round < rounds; round++) {
                turn("6 partitions: ", source.broker);
            }
        }
    }

    private void runWithManyPartitions(int rounds) throws IOException, InterruptedException, ExecutionException {
        tell("filling 10,000 partitions");
        try (Target source = TargetKind.OTTLA.create(TargetSettings.in(folder.resolve("many")))) {
            source.start();
            fillManyPartitions(source);
            for (int round = 0; round < rounds; round++) {
                turn("10,000 partitions: ", source);
            }
        }
    }

    /** Shows where the time goes, also in a run that is interrupted. */
    private void tell(String step) {
        System.err.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedNs) + " s: " + step);
    }

    private double rateOfMirrorMaker(Target source) throws IOException, InterruptedException {
        tell("copying by MirrorMaker");
        Path ofTurn = Files.createTempDirectory(folder, "turn");
        Figures measured = new Figures();
        settleDisk();
        new MirrorCosts(source).turn(TargetKind.REFERENCE, ofTurn, measured);
        TemporaryFolders.delete(List.of(ofTurn));
        return measured.medianOf(MirrorCosts.RATE, TargetKind.REFERENCE);
    }

    private void turn(String title, Target source) throws IOException, InterruptedException {
        Path ofTurn = Files.createTempDirectory(folder, "turn");
        Path store = ofTurn.resolve("store");
        BackupCommand backup = BackupCommand.at(store.toString());
        addRate(title + "backup", seconds(backup.on(source.bootstrap()), "create"));
        long objects = objectsIn(store);
        figures.add(title + "run without news, s", TargetKind.OTTLA, seconds(backup.on(source.bootstrap()), "create"));
        figures.add(title + "run without news, objects", TargetKind.OTTLA, (double) (objectsIn(store) - objects));
        try (Target target = TargetKind.OTTLA.create(TargetSettings.in(ofTurn.resolve("target")))) {
            target.start();
            addRate(title + "restore", seconds(backup.on(target.bootstrap()), "restore"));
            requireAllRecords(target);
            target.kill();
        }
        TemporaryFolders.delete(List.of(ofTurn));
        System.err.println("after Ottla's turn:\n" + figures.table());
        if (comparesWithMirrorMaker) {
            double copierRate = rateOfMirrorMaker(source);
            figures.add(title + "backup, MB/s", TargetKind.REFERENCE, copierRate);
            figures.add(title + "restore, MB/s", TargetKind.REFERENCE, copierRate);
        }
    }

    private void addRate(String name, double seconds) {
        figures.add(name + ", MB/s", TargetKind.OTTLA, MEGABYTES / seconds);
    }

    /** The time of the whole command, with the start of its JVM. */
    private double seconds(BackupCommand backup, String step) {
        settleDisk();
        tell("ottla backup " + step);
        long begunNs = System.nanoTime();
        backup.run(step);
        return (System.nanoTime() - begunNs) / 1e9;
    }

    /** Keeps the writes of one step out of the next one's time. */
    private void settleDisk() {
        ToolProcess.run(List.of("sync", "--file-system", folder.toString()), null, Duration.ofMinutes(10));
    }

    private static long objectsIn(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(Files::isRegularFile).count();
        }
    }

    private static void fillManyPartitions(Target broker) throws ExecutionException, InterruptedException {
        List<byte[]> values = Payload.values(1_000, Backlog.RECORD_BYTES);
        int records = Backlog.RECORDS / MANY_TOPICS;
        for (int number = 0; number < MANY_TOPICS; number++) {
            String topic = Backlog.TOPIC + "-" + number;
            // A producer slows down with each partition that it knows.
            try (Admin admin = Backlog.admin(broker);
                    var producer = Backlog.producer(broker)) {
                admin.createTopics(List.of(new NewTopic(topic, PARTITIONS_OF_EACH, (short) 1)))
                        .all()
                        .get();
                for (int i = 0; i < records; i++) {
                    var unused = producer.send(new ProducerRecord<>(
                            topic, i * PARTITIONS_OF_EACH / records, null, values.get(i % values.size())));
                }
            }
        }
    }

    private static void requireAllRecords(Target broker) throws InterruptedException {
        try (Admin admin = Backlog.admin(broker)) {
            long records = Backlog.recordsAt(admin);
            if (records != Backlog.RECORDS) {
                throw new IllegalStateException(records + " of " + Backlog.RECORDS + " records were restored");
            }
        }
    }
}
