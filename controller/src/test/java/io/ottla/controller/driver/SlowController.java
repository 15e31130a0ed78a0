package io.ottla.controller.driver;

import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.Pauses;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.FakeConfigRules;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.sim.DiskMeter;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A whole controller of a {@link WideCluster}. Each record in its log costs virtual time. Meanwhile the controller
 * takes no turn, and its messages and responses wait.
 */
final class SlowController implements QuorumNetwork {
    static final int VOTERS = 3;
    static final String CLUSTER_ID = "a-cluster";
    private static final long PREFERRED_ELECTIONS_MS = 5_000;
    /** The simulated disk copies a file at each sync. */
    private static final int SEGMENT_BYTES = 512 << 10;

    final int id;
    final ControllerLoop loop;
    boolean isUp = true;
    /** The bytes that all turns have allocated. They stand for work: each visit of a partition allocates some. */
    long work;
    /** The most records that one turn has decided. */
    long turnRecordsMax;

    private final WideCluster cluster;
    private final LoopClock clock;
    private final List<Runnable> output = new ArrayList<>();
    private final DiskMeter meter = new DiskMeter();
    private int taken;
    private long busyUntilMs;
    private long sleepMs;

    SlowController(int id, WideCluster cluster) throws IOException {
        this.id = id;
        this.cluster = cluster;
        ControllerSettings settings = new ControllerSettings(
                id,
                CLUSTER_ID,
                new Uuid(id, id),
                SimulatedFolders.FOLDER,
                List.of(new ListenerEndpoint("CONTROLLER", "node-" + id, 9093, (short) 0)),
                IntStream.rangeClosed(1, VOTERS)
                        .mapToObj(voter -> new ControllerSettings.Voter(voter, "node-" + voter, 9093))
                        .toList(),
                ControllerSettings.Quorum.DEFAULTS,
                new ControllerSettings.Sessions(Harness.SESSION_TIMEOUT_MS, true),
                500,
                new ControllerSettings.Log(SEGMENT_BYTES, Long.MAX_VALUE, -1, -1),
                Harness.NO_SNAPSHOTS,
                new ControllerSettings.Elections(PREFERRED_ELECTIONS_MS, 0));
        DecisionRules rules =
                new DecisionRules(id, 1, (short) 1, new FakeConfigRules(), FeaturePolicy.CURRENT, TokenRules.DISABLED);
        ControllerEnvironment environment = new ControllerEnvironment(
                meter.around(SimulatedFolders.formatted(id, VoterSet.EMPTY)),
                cluster::nowMs,
                new Random(id),
                Runnable::run,
                rules,
                cause -> {});
        this.loop = ControllerStart.prepare(settings, environment, this);
        this.clock =
                new LoopClock(cluster::nowMs, () -> TimeUnit.MILLISECONDS.toNanos(cluster.nowMs()), loop::clockWasSet);
    }

    boolean isActive() {
        return isUp && loop.quorum().leaderId().orElse(-1) == id;
    }

    /** Takes one turn, unless the controller is busy, or its thread would sleep. */
    void run(double recordMs) {
        long nowMs = cluster.nowMs();
        if (!isUp || nowMs < busyUntilMs) {
            return;
        }
        List.copyOf(output).forEach(Runnable::run);
        output.clear();
        if (nowMs < busyUntilMs + sleepMs && !loop.inbox().isWanted()) {
            return;
        }
        loop.inbox().sleep(0);
        long endOffset = loop.quorum().own().logEndOffset();
        work += meter.of(this::turn).heapBytes();
        long records = Math.max(0, loop.quorum().own().logEndOffset() - endOffset);
        turnRecordsMax = isActive() ? Math.max(turnRecordsMax, records) : turnRecordsMax;
        busyUntilMs = nowMs + (long) (recordMs * records);
        sleepMs = taken > 0 ? 0 : Math.clamp(loop.nextDeadlineMs() - busyUntilMs, 0, Pauses.SLEEP_MAX_MS);
    }

    private void turn() {
        try {
            taken = loop.turn(clock.readAfterSleep(sleepMs));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code delivery} when the present turn has ended. */
    void later(Runnable delivery) {
        output.add(delivery);
    }

    @Override
    public void send(Envelope message, List<Voter.Endpoint> endpoints) {
        later(() -> {
            if (message.peer() > 0 && cluster.controller(message.peer()).isUp) {
                cluster.controller(message.peer())
                        .loop
                        .received(new Envelope(id, message.correlation(), message.message()));
            }
        });
    }

    @Override
    public void connect(QuorumMember member) {
        // The cluster calls the loop itself.
    }

    @Override
    public void askKRaftVersions(Voter voter) {
        // The voters are static.
    }

    @Override
    public void ask(VoterChange change, int leader, List<Voter.Endpoint> endpoints) {
        // The voters are static.
    }
}
