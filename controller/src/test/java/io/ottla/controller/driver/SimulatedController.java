package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.VoterChange;
import io.ottla.controller.configdef.HostAndPort;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.FakeConfigRules;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.RaftTimeouts;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Scenario;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * A node of a simulated cluster: a whole controller on its own disk, with a clock that may be wrong. The controller
 * works only while the simulation calls {@link #run}.
 */
final class SimulatedController implements QuorumNetwork {
    private static final Path FOLDER = SimulatedFolders.FOLDER;
    private static final String CLUSTER_ID = "a-cluster";
    private static final List<HostAndPort> BOOTSTRAP_SERVERS =
            List.of(new HostAndPort(nameOf(1), 9093), new HostAndPort(nameOf(2), 9093));

    /**
     * The size of the log's segments. If it is small, snapshots often replace the beginning of the log. If it is large,
     * a node may have to fetch many records at once.
     */
    private final int segmentBytes;

    private static final int PIECE_BYTES_MAX = 200;

    /**
     * A node sends fewer requests than this between two starts. It adds {@code starts * REQUESTS_MAX} to the
     * correlation id of each request. So it recognises answers to requests from before its last start.
     */
    private static final long REQUESTS_MAX = 1_000_000_000;

    private final int id;
    private Uuid directory;
    private final List<ControllerSettings.Voter> staticVoters;
    private final VoterSet founders;
    private final Random random;
    /** Shared by all nodes of the simulation. */
    private final PublishedImages published;

    private final Queue<Runnable> background = new ArrayDeque<>();
    private final List<Sent> sent = new ArrayList<>();

    /** The latest leader that another node has named to this one. */
    private Optional<Found> foundLeader = Optional.empty();

    /** The nodes that this node has asked for their levels of {@code kraft.version}. */
    private final List<Voter> asked = new ArrayList<>();

    private final List<Request> requests = new ArrayList<>();

    /** The requests that have reached no node. */
    private final List<Envelope> unsent = new ArrayList<>();

    private int moves;
    private boolean joinsAsVoter;

    /** The files of the log that a power failure could damage. */
    private final Set<Path> unsynced = new TreeSet<>();

    private SimulatedDisk disk;
    private boolean isDiskFull;
    private long starts;
    private long clockErrorMs;
    private long nowMs;

    /** Empty while the node is down. */
    private Optional<ControllerLoop> loop = Optional.empty();

    private record Found(int id, String host) {}

    /** @param host where a request goes; answers go to the node that has asked */
    record Sent(Envelope envelope, String host) {}

    /** A request of this node to the leader, to become a voter or to change its entry among the voters. */
    record Request(VoterChange change, String host) {}

    /** @param quorum the level of {@code kraft.version} and the first voters */
    SimulatedController(int id, QuorumHistory.State quorum, Random random, PublishedImages published)
            throws IOException {
        this.id = id;
        this.directory = directory(id);
        this.staticVoters = quorum.kraftVersion() > 0
                ? List.of()
                : quorum.voters().ids().stream()
                        .map(voter -> new ControllerSettings.Voter(voter, nameOf(voter), 9093))
                        .toList();
        this.random = random;
        this.published = published;
        this.segmentBytes = random.nextBoolean() ? 2_048 : 50_000;
        this.founders = quorum.kraftVersion() > 0 ? quorum.voters() : VoterSet.EMPTY;
        boolean isFirstVoter = quorum.voters().ids().contains(id);
        // An observer need not know the first voters.
        VoterSet known = isFirstVoter || random.nextBoolean() ? founders : VoterSet.EMPTY;
        this.disk = isFirstVoter || random.nextBoolean()
                ? SimulatedFolders.formatted(random.nextLong(), known)
                : SimulatedFolders.empty(random.nextLong());
    }

    static VoterSet voters(Collection<Integer> ids) {
        return new VoterSet(ids.stream().map(id -> voter(id, "node-" + id)).toList());
    }

    static Voter voter(int id, String host) {
        return voter(id, directory(id), host);
    }

    private static Voter voter(int id, Uuid directory, String host) {
        return Quorum.self(new ReplicaKey(id, directory), listeners(host));
    }

    /** A host name that leads to the node even after it has moved, as with DNS. */
    static String nameOf(int id) {
        return "name-" + id;
    }

    /** The present address. */
    String host() {
        return "node-" + id + (moves == 0 ? "" : "-at-" + moves);
    }

    /** This node as a voter, with its present disk and address. */
    Voter voter() {
        return voter(id, directory, host());
    }

    /** Gives the node another address. Called while it is down. */
    void move() {
        moves++;
    }

    private static Uuid directory(int id) {
        return new Uuid(id, id);
    }

    private static List<ListenerEndpoint> listeners(String host) {
        return List.of(new ListenerEndpoint("CONTROLLER", host, 9093, (short) 0));
    }

    int id() {
        return id;
    }

    boolean isUp() {
        return loop.isPresent();
    }

    ControllerLoop loop() {
        return loop.orElseThrow();
    }

    boolean isActive() {
        QuorumInfo quorum = loop().quorum();
        return quorum.leaderId().equals(OptionalInt.of(id));
    }

    /** The ids of the voters that the node knows. */
    Set<Integer> voterIds() {
        return PublishedImages.voterIds(loop().quorum());
    }

    /** Tells if a file on the node's disk says that the node was a voter. */
    boolean remembersItsVote() throws IOException {
        return disk.exists(SimulatedFolders.METADATA.hadVote());
    }

    /** Changes the clock, as an operator may do at any time. */
    void setClock(long errorMs) {
        loop.ifPresent(running -> running.clockWasSet(errorMs - clockErrorMs));
        clockErrorMs = errorMs;
    }

    /** Lets the node make itself a voter from its next start on. */
    void joinAsVoter() {
        joinsAsVoter = true;
    }

    void start(long trueMs) throws IOException {
        start(trueMs, OptionalLong.empty());
    }

    void start(long trueMs, OptionalLong acceptedEnd) throws IOException {
        nowMs = trueMs + clockErrorMs;
        disk.setTime(nowMs);
        starts++;
        isDiskFull = false;
        unsynced.clear();
        disk.inject((operation, path) -> {
            note(operation, path);
            return Optional.empty();
        });
        background.clear();
        foundLeader = Optional.empty();
        unsent.clear();
        MetadataCheck.run(
                disk, FOLDER, MetadataCheck.Traces.NONE, MetadataCheck.Others.FELLOW_CONTROLLERS, acceptedEnd);
        DecisionRules rules =
                new DecisionRules(id, 1, (short) 1, new FakeConfigRules(), FeaturePolicy.CURRENT, TokenRules.DISABLED);
        ControllerSettings settings = new ControllerSettings(
                id,
                CLUSTER_ID,
                directory,
                FOLDER,
                listeners(host()),
                staticVoters,
                new ControllerSettings.Quorum(BOOTSTRAP_SERVERS, joinsAsVoter, RaftTimeouts.DEFAULTS),
                new ControllerSettings.Sessions(Long.MAX_VALUE / 4, true),
                500,
                new ControllerSettings.Log(segmentBytes, Long.MAX_VALUE, 3L * segmentBytes, -1),
                new ControllerSettings.Snapshots(segmentBytes, 0),
                ControllerSettings.Elections.DEFAULTS);
        ControllerEnvironment environment =
                new ControllerEnvironment(disk, () -> nowMs, random, background::add, rules, cause -> {});
        loop = Optional.of(ControllerStart.prepare(settings, environment, this));
        published.started(id);
        if (loop().image().features().metadataVersion().isEmpty()) {
            assertThat(loop().finalizedFeatures())
                    .as("the finalized features that node %d reports before its image has any", id)
                    .isEmpty();
        }
        published.checkLeader(id, loop().quorum());
        loop().addListener((before, after, delta) -> {
            assertThat(unsynced).as("unsynced files with published records").isEmpty();
            published.checkLeader(id, loop().quorum());
            published.published(id, before, after, delta);
            published.checkVoters(voter().key(), after.applied().offset(), loop().snapshotHeader());
        });
    }

    private void note(SimulatedDisk.Operation operation, Path path) {
        if (operation == SimulatedDisk.Operation.WRITE && path.toString().endsWith(".log")) {
            unsynced.add(path);
        } else if (operation != SimulatedDisk.Operation.READ && operation != SimulatedDisk.Operation.TRUNCATE) {
            // Synced, or deleted.
            unsynced.remove(path);
        }
    }

    /** Kills the process, or lets the whole machine lose its power. */
    void kill(boolean isPowerLost) {
        loop = Optional.empty();
        disk = isPowerLost ? disk.afterPowerLoss() : disk.afterKill();
    }

    /**
     * Tells if this node accepts a request of {@code sender}. It refuses a request about an election if the sender's
     * voters do not include this node with its present disk.
     */
    boolean accepts(RaftMessage message, SimulatedController sender) {
        boolean isForVoter = message instanceof RaftMessage.Vote || message instanceof RaftMessage.BeginEpoch;
        return !isForVoter
                || (sender.isUp()
                        && sender.loop().quorum().voters().stream()
                                .anyMatch(voter -> voter.id() == id
                                        && (voter.directoryId().isZero()
                                                || voter.directoryId().equals(directory))));
    }

    /** Gives the node an empty disk. The node then has to replace its old entry among the voters. */
    void replaceDisk() throws IOException {
        loop = Optional.empty();
        disk = SimulatedFolders.empty(random.nextLong());
        directory = new Uuid(id, random.nextLong());
        joinsAsVoter = true;
        published.forget(id);
    }

    /** Repeats the founding format on an empty disk. Only dynamic voters get their old directory id by it. */
    void formatAgain() throws IOException {
        formatWith(founders);
    }

    void formatWith(VoterSet voters) throws IOException {
        loop = Optional.empty();
        disk = SimulatedFolders.formatted(random.nextLong(), voters);
        directory = staticVoters.isEmpty() ? directory(id) : new Uuid(id, random.nextLong());
        published.forget(id);
    }

    /** Ends the node, puts a snapshot of its volume back, and does what {@code ottla repair rolled-back --all-nodes} does. */
    void restore(SimulatedDisk snapshot) throws IOException {
        loop = Optional.empty();
        disk = snapshot;
        RolledBackVoter.forgetElection(disk, FOLDER);
        RolledBackVoter.noteLostDecisions(disk, FOLDER);
        published.forget(id);
    }

    SimulatedDisk disk() {
        return disk;
    }

    void stop() throws IOException {
        runUnlessItFails(() -> {
            loop().stop(nowMs);
            kill(false);
        });
    }

    /** Lets the power fail during one of the next operations on the disk. */
    void crashSoon() {
        disk.crashIn(disk.operations() + 1 + random.nextInt(30));
    }

    /** Leaves no space on the disk until the next start. The process ends at the first write that must not be lost. */
    void fillDisk() {
        disk.fillUp();
        isDiskFull = true;
    }

    /** Runs turns until there is nothing more to do at this time. */
    void run(long trueMs) throws IOException {
        nowMs = trueMs + clockErrorMs;
        disk.setTime(nowMs);
        unsent.forEach(message -> loop().failed(message.peer(), message.correlation()));
        unsent.clear();
        runUnlessItFails(() -> {
            if (!background.isEmpty() && random.nextInt(3) == 0) {
                background.remove().run();
            }
            while (loop().turn(nowMs) > 0) {
                published.checkLeader(id, loop().quorum());
            }
            published.checkLeader(id, loop().quorum());
        });
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    /** Ends the process if its power fails meanwhile, or its disk is full. */
    private void runUnlessItFails(Work work) throws IOException {
        try {
            work.run();
        } catch (SimulatedCrash crash) {
            kill(true);
        } catch (IOException | StorageFailure refused) {
            if (!isDiskFull) {
                throw refused;
            }
            kill(false);
            published.happened(Scenario.A_DISK_IS_FULL);
        }
    }

    /**
     * Takes a message. Ignores an answer to a request from before the last start. In reality, the connection would have
     * ended with the process.
     */
    void receive(Envelope envelope, Optional<String> leaderHost) {
        if (!isUp()) {
            return;
        }
        OptionalInt leader = leader(envelope.message());
        if (leader.isPresent() && leaderHost.isPresent()) {
            foundLeader = Optional.of(new Found(leader.getAsInt(), leaderHost.get()));
        }
        if (envelope.message() instanceof RaftMessage.Request) {
            loop().received(envelope);
        } else if (envelope.correlation() / REQUESTS_MAX == starts) {
            loop().received(withOwnNumber(envelope));
        }
    }

    private static Envelope withOwnNumber(Envelope envelope) {
        return new Envelope(envelope.peer(), envelope.correlation() % REQUESTS_MAX, envelope.message());
    }

    private static OptionalInt leader(RaftMessage message) {
        if (message instanceof RaftMessage.BeginEpoch begin) {
            return OptionalInt.of(begin.leader());
        }
        return message instanceof RaftMessage.Answer answer ? answer.leaderId() : OptionalInt.empty();
    }

    /** The address of the leader that a message names, as this node knows it. */
    Optional<String> hostOfLeader(RaftMessage message) {
        OptionalInt leader = leader(message);
        return !isUp() || leader.isEmpty()
                ? Optional.empty()
                : loop().quorum().voters().stream()
                        .filter(voter -> leader.equals(OptionalInt.of(voter.id())))
                        .map(voter -> voter.endpoints().get(0).host())
                        .findFirst();
    }

    /** Reports that no node has the address of a request. The loop hears of it in the next {@link #run}. */
    void notSent(Sent request) {
        foundLeader = foundLeader.filter(leader -> !leader.host().equals(request.host()));
        unsent.add(withOwnNumber(request.envelope()));
    }

    @Override
    public void connect(QuorumMember member) {
        // The simulation calls the loop itself.
    }

    @Override
    public void send(Envelope message, List<Voter.Endpoint> endpoints) {
        if (message.message() instanceof RaftMessage.Fetch) {
            assertThat(unsynced)
                    .as("unsynced files with records that the leader may count")
                    .isEmpty();
        }
        published.sent(id, message.message());
        boolean isRequest = message.message() instanceof RaftMessage.Request;
        String host = hostOf(message.peer(), endpoints);
        long correlation = message.correlation() + (isRequest ? starts * REQUESTS_MAX : 0);
        sent.add(new Sent(new Envelope(message.peer(), correlation, cut(message.message())), isRequest ? host : ""));
    }

    /** Makes the pieces of snapshots so small that a transfer takes a while. */
    private static RaftMessage cut(RaftMessage message) {
        return message instanceof RaftMessage.SnapshotPiece piece
                        && piece.bytes().remaining() > PIECE_BYTES_MAX
                ? new RaftMessage.SnapshotPiece(
                        piece.epoch(),
                        piece.leaderId(),
                        piece.snapshot(),
                        piece.size(),
                        piece.position(),
                        piece.bytes().slice(0, PIECE_BYTES_MAX))
                : message;
    }

    private String hostOf(int node, List<Voter.Endpoint> endpoints) {
        return foundLeader
                .filter(leader -> leader.id() == node)
                .map(Found::host)
                .orElseGet(() -> endpoints.isEmpty() ? "" : endpoints.get(0).host());
    }

    @Override
    public void askKRaftVersions(Voter voter) {
        asked.add(voter);
    }

    @Override
    public void ask(VoterChange change, int leader, List<Voter.Endpoint> endpoints) {
        if (change instanceof VoterChange.Add add) {
            published.asksForVote(add.voter().key());
        }
        requests.add(new Request(change, hostOf(leader, endpoints)));
    }

    /** The node's requests about its entry among the voters since the last call. */
    List<Request> takeRequests() {
        List<Request> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    /** The nodes that were asked for their levels of {@code kraft.version} since the last call. */
    List<Voter> takeAsked() {
        List<Voter> taken = List.copyOf(asked);
        asked.clear();
        return taken;
    }

    /** The messages since the last call. */
    List<Sent> takeSent() {
        List<Sent> taken = List.copyOf(sent);
        sent.clear();
        return taken;
    }

    @Override
    public String toString() {
        return "node " + id + (isUp() ? " at " + loop().image().applied() + " of " + loop().quorum() : " (down)");
    }
}
