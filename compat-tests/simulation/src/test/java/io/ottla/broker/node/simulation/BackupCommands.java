package io.ottla.broker.node.simulation;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.mirror.ReportedDelays;
import io.ottla.broker.cli.restore.point.BackupRestore;
import io.ottla.broker.cli.restore.point.Wish;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Runs {@code ottla backup} against a simulated cluster and its bucket, one command at a time. */
final class BackupCommands implements AutoCloseable {
    /** A few batches fill a pack, and a day takes 300 ms. */
    private static final Limits LIMITS = new Limits(9_000, 8, 600, 10, 300);

    private static final String PREFIX = "backups/";

    private final SimulatedCluster cluster;

    /** By the time at which the command began. */
    private final NavigableMap<Long, Course> courses = new TreeMap<>();

    private SimulatedCommand running;
    private boolean hasSucceeded;

    /** The events of one command. */
    static final class Course {
        private final List<String> lines = new ArrayList<>();
        private boolean wasBlind;

        /** True if the command could not ask some broker. */
        boolean wasBlind() {
            return wasBlind;
        }

        boolean warnedOf(String warning, PartitionId id) {
            return lines.stream()
                    .anyMatch(line ->
                            line.contains(warning) && line.contains(id.name().toString()));
        }
    }

    private interface Work {
        void run(BrokerCalls brokers, BackupStore store) throws IOException, InterruptedException;
    }

    BackupCommands(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void create(Backup.Order order) {
        begin((brokers, store) -> new Backup(brokers, store, order, ReportedDelays::at).run());
    }

    void restore(Wish wish) {
        begin((brokers, store) -> new BackupRestore(brokers, store, wish).run());
    }

    private void begin(Work work) {
        kill();
        hasSucceeded = false;
        courses.put(cluster.network().nowMs(), new Course());
        running = new SimulatedCommand(cluster, (command, out) -> {
            Job job = new Job(command, cluster.random(), LIMITS, Runnable::run, this::note);
            try {
                work.run(
                        (id, call) -> send(command, id, call),
                        new BackupStore(new SimulatedStore(cluster, 0, command::sleep, () -> false), PREFIX, job));
            } catch (IOException failure) {
                job.problem(failure.getMessage());
            }
            job.problems().forEach(this::note);
            hasSucceeded = job.problems().isEmpty();
        });
        running.hurry();
    }

    /** Encodes each request, since two leaders must not share the memory of its batches. Some answers get lost. */
    private ApiMessage send(SimulatedCommand command, int brokerId, BrokerCalls.Call call) throws IOException {
        IntFunction<ApiMessage> copy = version -> ApiMessages.readRequest(
                call.api().id(), new WireReader(Encoder.encode(call.newest(), version)), version);
        try {
            ApiMessage answer = command.send(brokerId, new BrokerCalls.Call(call.api(), copy, call.mayRepeat()));
            cluster.flips().damage(BitFlip.Traffic.BACKUP, 0, answer);
            if (!cluster.bucket().faults().isEmpty() && cluster.random().nextInt(50) == 0) {
                throw new IOException("the answer is lost");
            }
            if (answer instanceof MetadataResponse metadata
                    && metadata.brokers().size() < cluster.brokers().size()) {
                latest().wasBlind = true;
            }
            return answer;
        } catch (IOException silent) {
            latest().wasBlind = true;
            throw silent;
        }
    }

    private void note(String line) {
        cluster.log().trace("backup: " + line);
        latest().lines.add(line);
    }

    private Course latest() {
        return courses.lastEntry().getValue();
    }

    /** The command that has written a point. */
    Course courseOf(Point point) {
        return courses.floorEntry(point.outline().timeMs()).getValue();
    }

    /** The output of all commands so far. */
    String output() {
        return courses.values().stream()
                .flatMap(course -> course.lines.stream())
                .collect(Collectors.joining("\n"));
    }

    boolean isIdle() {
        return running == null || running.isOver();
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }

    void kill() {
        if (!isIdle()) {
            cluster.log().trace("the command is killed");
            running.kill();
        }
        running = null;
    }

    /** The points in the bucket, the oldest first. */
    List<Point> points() {
        return cluster.bucket().below(PREFIX + RunId.POINTS).values().stream()
                .map(content -> Point.parse(content.bytes()))
                .toList();
    }

    @Override
    public void close() {
        kill();
    }
}
