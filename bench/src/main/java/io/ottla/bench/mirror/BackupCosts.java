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
import java.util.List;
import java.util.concurrent.ExecutionException;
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
    private final Path folder;

    private BackupCosts(Path folder) {
        this.folder = folder;
    }

    /** @param arguments the number of rounds, or none */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        int rounds = arguments.length == 0 ? USUAL_ROUNDS : Integer.parseInt(arguments[0]);
        new Launcher(Installation.ottlaHome()).prepare();
        Path folder = Files.createTempDirectory("ottla-bench");
        new BackupCosts(folder).run(rounds);
        TemporaryFolders.delete(List.of(folder));
    }

    private void run(int rounds) throws IOException, InterruptedException, ExecutionException {
        try (Backlog source = new Backlog(folder.resolve("kafka"))) {
            for (int round = 0; round < rounds; round++) {
                turn("6 partitions: ", source.broker);
            }
        }
        try (Target source = TargetKind.OTTLA.create(TargetSettings.in(folder.resolve("many")))) {
            source.start();
            fillManyPartitions(source);
            for (int round = 0; round < rounds; round++) {
                turn("10,000 partitions: ", source);
            }
        }
        System.out.print(figures.table());
    }

    private double rateOfMirrorMaker(Target source) throws IOException, InterruptedException {
        Path ofTurn = Files.createTempDirectory(folder, "turn");
        Figures measured = new Figures();
        settleDisk();
        new MirrorCosts(source).turn(TargetKind.REFERENCE, ofTurn, measured);
        TemporaryFolders.delete(List.of(ofTurn));
        return measured.medianOf(MirrorCosts.RATE, TargetKind.REFERENCE);
    }

    private void turn(String title, Target source) throws IOException, InterruptedException {
        double copierRate = rateOfMirrorMaker(source);
        Path ofTurn = Files.createTempDirectory(folder, "turn");
        Path store = ofTurn.resolve("store");
        BackupCommand backup = BackupCommand.at(store.toString());
        addRate(title + "backup", seconds(backup.on(source.bootstrap()), "create"), copierRate);
        long objects = objectsIn(store);
        figures.add(title + "run without news, s", TargetKind.OTTLA, seconds(backup.on(source.bootstrap()), "create"));
        figures.add(title + "run without news, objects", TargetKind.OTTLA, (double) (objectsIn(store) - objects));
        try (Target target = TargetKind.OTTLA.create(TargetSettings.in(ofTurn.resolve("target")))) {
            target.start();
            addRate(title + "restore", seconds(backup.on(target.bootstrap()), "restore"), copierRate);
            requireAllRecords(target);
            target.kill();
        }
        TemporaryFolders.delete(List.of(ofTurn));
        System.err.println("after a turn:\n" + figures.table());
    }

    private void addRate(String name, double seconds, double copierRate) {
        figures.add(name + ", MB/s", TargetKind.OTTLA, MEGABYTES / seconds);
        figures.add(name + ", MB/s", TargetKind.REFERENCE, copierRate);
    }

    /** The time of the whole command, with the start of its JVM. */
    private double seconds(BackupCommand backup, String step) {
        settleDisk();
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
