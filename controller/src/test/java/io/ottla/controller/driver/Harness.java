package io.ottla.controller.driver;

import io.ottla.controller.CommandReply;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.FakeConfigRules;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/**
 * For tests: runs a controller on a simulated disk and in virtual time. The controller has no thread of its own. It
 * works when the test calls {@link #turn}.
 *
 * <p>Tests may set the fields. The controller sees a new {@code nowMs} at once, and the other new values after the next
 * {@link #open}.
 */
final class Harness {
    static final Path FOLDER = Path.of("/data");
    static final String CLUSTER_ID = "a-cluster";
    static final Uuid DIRECTORY = new Uuid(5, 5);
    static final int NODE = 1;
    static final long SESSION_TIMEOUT_MS = 9_000;
    static final ControllerSettings.Snapshots NO_SNAPSHOTS = new ControllerSettings.Snapshots(Long.MAX_VALUE, 0);

    private static final int TURNS_MAX = 100;

    SimulatedDisk disk;
    long nowMs = 1_700_000_000_000L;
    ControllerSettings.Log log = ControllerSettings.Log.DEFAULTS;
    ControllerSettings.Snapshots snapshots = NO_SNAPSHOTS;
    ControllerSettings.Elections elections = ControllerSettings.Elections.DEFAULTS;
    List<ControllerSettings.Voter> voters = List.of();
    Uuid directory = DIRECTORY;
    long noOpIntervalMs;
    MetadataCheck.Traces traces = MetadataCheck.Traces.NONE;
    MetadataCheck.Others others = MetadataCheck.Others.NONE;
    OptionalLong acceptedEnd = OptionalLong.empty();
    final List<Throwable> fatal = new ArrayList<>();
    private final Random random;
    private ControllerLoop loop;

    Harness(long seed) {
        this.random = new Random(seed);
        this.disk = new SimulatedDisk(seed);
    }

    ControllerSettings settings() {
        return new ControllerSettings(
                NODE,
                CLUSTER_ID,
                directory,
                FOLDER,
                List.of(new ListenerEndpoint("CONTROLLER", "localhost", 9093, (short) 0)),
                voters,
                ControllerSettings.Quorum.DEFAULTS,
                new ControllerSettings.Sessions(SESSION_TIMEOUT_MS, true),
                noOpIntervalMs,
                log,
                snapshots,
                elections);
    }

    ControllerEnvironment environment(Disk on) {
        DecisionRules rules = new DecisionRules(
                NODE, 1, (short) 1, new FakeConfigRules(), FeaturePolicy.CURRENT, TokenRules.DISABLED);
        return new ControllerEnvironment(on, () -> nowMs, random, Runnable::run, rules, fatal::add);
    }

    Harness open() throws IOException {
        // Outside of tests, the broker creates the data folder before it opens the controller.
        disk.createFolders(FOLDER);
        disk.forceDirectory(FOLDER.getParent());
        disk.setTime(nowMs);
        MetadataCheck.run(disk, FOLDER, traces, others, acceptedEnd);
        loop = ControllerStart.prepare(settings(), environment(disk));
        return this;
    }

    /** Kills the process and starts it again. */
    Harness killAndOpen() throws IOException {
        disk = disk.afterKill();
        return open();
    }

    /** Lets the power fail and starts again. */
    Harness losePowerAndOpen() throws IOException {
        disk = disk.afterPowerLoss();
        return open();
    }

    /**
     * Deletes the file {@code committed-offset}. It may be missing after a power failure, and in a folder written by
     * Kafka.
     */
    void deleteCommittedOffset() throws IOException {
        disk.delete(new MetadataFolder(FOLDER).committedOffset());
    }

    ControllerLoop loop() {
        return loop;
    }

    ClusterImage image() {
        return loop.image();
    }

    void turn() throws IOException {
        loop.turn(nowMs);
    }

    /** The time at which the controller's thread would wake without a message. */
    long nextDeadlineMs() {
        return loop.nextDeadlineMs();
    }

    /** Submits a command, runs the turns for it and returns the reply. Fails the test when the command is refused. */
    <R> R call(Command<R> command) throws IOException {
        Answer<R> answer = submit(command);
        for (int turns = 0; answer.count == 0 && turns < TURNS_MAX; turns++) {
            turn();
        }
        if (answer.error != null) {
            throw new AssertionError(command.name() + " was refused: " + answer.error);
        }
        return answer.reply;
    }

    <R> Answer<R> submit(Command<R> command) {
        Answer<R> answer = new Answer<>();
        loop.submit(command, answer);
        return answer;
    }

    /** Registers and unfences the node's own broker. */
    long startBroker() throws IOException {
        long epoch = call(registration(NODE, directory));
        call(heartbeat(NODE, epoch, false));
        return epoch;
    }

    RegisterBroker registration(int id, Uuid directoryId) {
        return new RegisterBroker(
                id,
                CLUSTER_ID,
                new Uuid(random.nextLong(), random.nextLong()),
                List.of(new ListenerEndpoint("PLAINTEXT", "localhost", 9092, (short) 0)),
                FeaturePolicy.CURRENT.supported(),
                Optional.empty(),
                List.of(directoryId),
                OptionalLong.empty());
    }

    BrokerHeartbeat heartbeat(int id, long epoch, boolean wantShutDown) {
        long offset = image().applied().offset();
        return new BrokerHeartbeat(
                id, epoch, offset, false, wantShutDown, List.of(), Optional.of(List.of()), Reach.UNTOLD);
    }

    static CreateTopics topic(String name, int partitions) {
        return new CreateTopics(
                List.of(new CreateTopics.NewTopic(name, partitions, (short) 1, List.of(), Map.of())), false);
    }

    /** The image that a reader of all log files gets. */
    ClusterImage replayed() throws IOException {
        ImageBuilder builder = replay().builder();
        return builder.visible();
    }

    private MetadataReplay replay() throws IOException {
        MetadataReplay replay = new MetadataReplay(CLUSTER_ID);
        replay.logBegins();
        Path folder = new MetadataFolder(FOLDER).log();
        for (String name : disk.list(folder)) {
            if (name.endsWith(".log")) {
                MetadataBatches.visit(
                        AtomicFile.read(disk, folder.resolve(name)).orElseThrow(), replay);
            }
        }
        return replay;
    }

    List<String> files(String suffix) throws IOException {
        return disk.list(new MetadataFolder(FOLDER).log()).stream()
                .filter(name -> name.endsWith(suffix))
                .toList();
    }

    /** Records the answer to a command. */
    static final class Answer<R> implements CommandReply<R> {
        R reply;
        ApiError error;
        int count;

        @Override
        public void done(R value) {
            reply = value;
            count++;
        }

        @Override
        public void refused(ApiError refusal) {
            error = refusal;
            count++;
        }
    }
}
