package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.Scenario;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Runs whole controllers in virtual time, on the thread of the test. Each {@link #step} lets time pass, creates a
 * topic, changes the voters or causes a fault. Faults are, for example, a cut link, a killed node or a full disk.
 * {@link #heal} ends all faults. The seed decides everything.
 */
final class ControllerSimulation {
    private static final int LOST_OF_100 = 5;

    /**
     * Marks the sender of a request to {@link Envelope#ANY_NODE}. For example, the receiver sees node 3 as -103,
     * and answers to -103. Node 3 gets the answer from {@code ANY_NODE}, as it expects.
     */
    private static final int ASKED_AS_ANY = -100;

    private static final long HOUR_MS = 3_600_000;

    private final Random random;
    private final PublishedImages published = new PublishedImages();
    private final SimulatedAdmin admin;
    private final boolean hasNewVoters;

    /**
     * The only voter that may restart with another address or an empty disk; empty if there is none. The other voters
     * are a majority, so they can elect a leader without it.
     */
    private OptionalInt mover;

    private final List<SimulatedController> nodes = new ArrayList<>();
    private final PriorityQueue<Delivery> network = new PriorityQueue<>();
    private final Set<Link> cut = new HashSet<>();
    private final Set<Integer> paused = new HashSet<>();
    private long nowMs = 1_700_000_000_000L;
    private long deliveries;
    private boolean isCalm;

    /**
     * @param observers how many nodes begin without a vote. If there are any, {@link #step} adds and removes voters
     * @param kraftVersion 0 for static voters, 1 for those in the log
     */
    ControllerSimulation(long seed, int voters, int observers, int kraftVersion) throws IOException {
        // Neighbouring seeds would all begin with nearly the same number.
        random = new Random(new SplittableRandom(seed).nextLong());
        admin = new SimulatedAdmin(random, published);
        hasNewVoters = observers > 0;
        mover = kraftVersion > 0 && !hasNewVoters && voters > 2 ? OptionalInt.of(voters) : OptionalInt.empty();
        QuorumHistory.State quorum = new QuorumHistory.State(
                (short) kraftVersion,
                SimulatedController.voters(
                        IntStream.rangeClosed(1, voters).boxed().toList()));
        for (int id = 1; id <= voters + observers; id++) {
            nodes.add(new SimulatedController(id, quorum, new Random(random.nextLong()), published));
        }
        for (SimulatedController node : nodes) {
            node.start(nowMs);
        }
    }

    /** Restarts all nodes. From then on, each node that has never had a vote asks the leader for one. */
    void letNodesJoin() throws IOException {
        for (SimulatedController node : nodes) {
            node.kill(false);
            node.joinAsVoter();
            node.start(nowMs);
        }
    }

    private record Link(int from, int to) {}

    /** @param order keeps deliveries of one moment in a defined order */
    private record Delivery(long atMs, long order, int to, Envelope envelope, Optional<String> leaderHost)
            implements Comparable<Delivery> {
        @Override
        public int compareTo(Delivery other) {
            int byTime = Long.compare(atMs, other.atMs);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    PublishedImages published() {
        return published;
    }

    /** Lets one thing happen, which may be a fault. */
    void step() throws IOException {
        SimulatedController node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(300)) {
            case 0 -> {
                if (node.isUp()) {
                    node.kill(random.nextBoolean());
                }
            }
            case 1, 2, 3, 4, 5, 6 -> startAny();
            case 7 -> {
                if (node.isUp()) {
                    node.crashSoon();
                }
            }
            case 8 -> cut.add(new Link(node.id(), 1 + random.nextInt(nodes.size())));
            case 9 -> isolate(node.id());
            case 10, 11, 12 -> cut.clear();
            case 13 -> paused.add(node.id());
            case 14, 15, 16 -> paused.clear();
            case 17 -> node.setClock(random.nextInt(3) * HOUR_MS - HOUR_MS);
            case 18 -> {
                if (node.isUp() && random.nextInt(3) == 0) {
                    node.stop();
                }
            }
            case 19, 20, 21, 25, 26, 27, 28, 29, 30, 31 -> {
                if (hasNewVoters) {
                    changeVoter(node.id());
                }
            }
            case 22 -> restartLeader();
            case 23 -> restartElsewhere(false);
            case 24 -> restartElsewhere(random.nextInt(4) == 0);
            case 32 -> {
                if (node.isUp() && random.nextInt(4) == 0) {
                    node.fillDisk();
                }
            }
            default -> {
                if (random.nextInt(5) == 0) {
                    // Half of the clients know the active controller.
                    admin.createTopic(
                            active().filter(leader -> random.nextBoolean()).orElse(node));
                } else {
                    advance();
                }
            }
        }
    }

    /** Starts one of the nodes that are down. */
    private void startAny() throws IOException {
        List<SimulatedController> down =
                nodes.stream().filter(node -> !node.isUp()).toList();
        if (!down.isEmpty()) {
            SimulatedController node = down.get(random.nextInt(down.size()));
            node.start(nowMs);
            if (random.nextInt(4) == 0) {
                node.crashSoon();
            }
        }
    }

    /** Restarts the {@link #mover} with another address, or with an empty disk. */
    private void restartElsewhere(boolean hasNewDisk) throws IOException {
        if (mover.isPresent() && haveCaughtUpExcept(mover.getAsInt())) {
            SimulatedController node = node(mover.getAsInt());
            if (hasNewDisk) {
                node.replaceDisk();
            } else {
                node.kill(random.nextBoolean());
                node.move();
            }
            node.start(nowMs);
        }
    }

    private boolean haveCaughtUpExcept(int id) throws IOException {
        for (SimulatedController node : nodes) {
            if (node.id() != id && mayAbstain(node)) {
                return false;
            }
        }
        return true;
    }

    /**
     * A first leader that has no committed record may lose its whole log, and then starts as an empty voter again. A
     * crash in a disk operation hides the node's files until the simulation has ended the node.
     */
    private static boolean mayAbstain(SimulatedController node) throws IOException {
        return node.disk().isDead()
                || node.disk().exists(SimulatedFolders.METADATA.catchingUp())
                || (node.isUp()
                        ? node.loop().image().applied().offset() < 0
                        : !node.disk().exists(SimulatedFolders.METADATA.highWatermark()));
    }

    /** Keeps {@link #step} from giving a voter another address or directory id. */
    void keepVoters() {
        mover = OptionalInt.empty();
    }

    /** Empties the disks of these voters, and formats them as at the founding. The nodes stay down. */
    void formatAgain(List<Integer> ids) throws IOException {
        for (int id : ids) {
            node(id).formatAgain();
            // No connection lasts as long as this takes.
            network.removeIf(
                    delivery -> delivery.to() == id || delivery.envelope().peer() == id);
        }
        published.forgetWhatIsLost();
    }

    private void restartLeader() throws IOException {
        Optional<SimulatedController> leader = active();
        if (leader.isPresent()) {
            leader.get().kill(true);
            leader.get().start(nowMs);
            published.happened(Scenario.A_LEADER_LOSES_POWER_AND_RESTARTS_AT_ONCE);
        }
    }

    /**
     * Adds node {@code id} to the voters, or removes it if it has a vote. Asks each node that considers itself the
     * leader.
     */
    void changeVoter(int id) {
        for (SimulatedController node : nodes) {
            if (node.isUp() && node.isActive()) {
                boolean isVoter = node.voterIds().contains(id);
                // An operator may mistake the address.
                Voter voter =
                        isCalm || random.nextInt(8) > 0 ? node(id).voter() : SimulatedController.voter(id, "nowhere");
                if (!isVoter) {
                    published.adds(id);
                }
                boolean isAnsweredWhenCommitted = random.nextInt(4) > 0;
                VoterChange change = isVoter
                        ? new VoterChange.Remove(voter.key())
                        : new VoterChange.Add(voter, isAnsweredWhenCommitted);
                boolean isKilled = !isCalm && random.nextInt(8) == 0;
                node.loop().change(change, result -> {
                    if (result.code() == ErrorCode.NONE && (isVoter || isAnsweredWhenCommitted)) {
                        assertThat(node.voterIds().contains(id))
                                .as("%s knows that node %d is a voter", node, id)
                                .isEqualTo(!isVoter);
                    }
                });
                if (isKilled) {
                    node.crashSoon();
                    published.happened(Scenario.A_LEADER_DIES_WHILE_VOTERS_CHANGE);
                }
            }
        }
    }

    void isolate(int id) {
        for (SimulatedController other : nodes) {
            cut.add(new Link(id, other.id()));
            cut.add(new Link(other.id(), id));
        }
    }

    void reconnect() {
        cut.clear();
    }

    /** Goes to a later moment, and does what is due. */
    private void advance() throws IOException {
        nowMs += 1 + random.nextInt(50);
        while (!network.isEmpty() && network.peek().atMs() <= nowMs) {
            Delivery delivery = network.poll();
            nodes.get(delivery.to() - 1).receive(delivery.envelope(), delivery.leaderHost());
        }
        for (SimulatedController node : nodes) {
            if (node.isUp() && !paused.contains(node.id())) {
                node.run(nowMs);
            }
            node.takeAsked().forEach(voter -> answerKRaftVersions(node, voter));
            node.takeRequests().forEach(request -> ask(node, request));
            node.takeSent().forEach(message -> send(node, message));
        }
    }

    private void answerKRaftVersions(SimulatedController leader, Voter voter) {
        if (leader.isUp()) {
            boolean isReached = voter.endpoints().stream()
                    .flatMap(endpoint -> nodeAt(endpoint.host()).stream())
                    .findFirst()
                    .filter(node -> node.isUp() && passes(leader.id(), node.id()))
                    .isPresent();
            leader.loop().reached(voter.key(), isReached ? Optional.of(new VersionRange(0, 1)) : Optional.empty());
        }
    }

    /** Passes on a node's request to become a voter or to change its voter entry. Brings back the answer. */
    private void ask(SimulatedController node, SimulatedController.Request request) {
        nodeAt(request.host())
                .filter(leader -> leader.isUp() && passes(node.id(), leader.id()))
                .ifPresent(leader -> leader.loop().change(request.change(), result -> {
                    if (node.isUp() && passes(leader.id(), node.id())) {
                        node.loop().answered(request.change(), result);
                    }
                }));
    }

    private boolean passes(int from, int to) {
        return (isCalm || random.nextInt(100) >= LOST_OF_100) && !cut.contains(new Link(from, to));
    }

    private Optional<SimulatedController> nodeAt(String host) {
        return nodes.stream()
                .filter(node -> host.equals(node.host()) || host.equals(SimulatedController.nameOf(node.id())))
                .findFirst();
    }

    private void send(SimulatedController sender, SimulatedController.Sent sent) {
        Envelope message = sent.envelope();
        int peer = message.peer();
        OptionalInt target = message.message() instanceof RaftMessage.Answer
                ? OptionalInt.of(peer <= ASKED_AS_ANY ? ASKED_AS_ANY - peer : peer)
                : nodeAt(sent.host()).stream().mapToInt(SimulatedController::id).findFirst();
        if (target.isEmpty()) {
            sender.notSent(sent);
            return;
        }
        int to = target.getAsInt();
        if (!node(to).accepts(message.message(), sender)) {
            return;
        }
        int copies = !passes(sender.id(), to) ? 0 : isCalm || random.nextInt(50) > 0 ? 1 : 2;
        for (int i = 0; i < copies; i++) {
            long delayMs = 1L + random.nextInt(isCalm || random.nextInt(10) > 0 ? 5 : 1_000);
            Envelope arriving = new Envelope(origin(sender.id(), peer), message.correlation(), message.message());
            Optional<String> leaderHost = sender.hostOfLeader(message.message());
            network.add(new Delivery(nowMs + delayMs, deliveries++, to, arriving, leaderHost));
        }
    }

    /** The sender as the receiver sees it. */
    private static int origin(int sender, int peer) {
        if (peer == Envelope.ANY_NODE) {
            return ASKED_AS_ANY - sender;
        }
        return peer <= ASKED_AS_ANY ? Envelope.ANY_NODE : sender;
    }

    /**
     * Ends all faults. The cluster must create topics again soon, and all nodes must come to the same image and voters.
     */
    void heal() throws IOException {
        isCalm = true;
        cut.clear();
        paused.clear();
        for (SimulatedController node : nodes) {
            if (!node.isUp()) {
                node.start(nowMs);
            }
        }
        int before = published.acknowledgements();
        long limitMs = nowMs + 60_000;
        while (published.acknowledgements() == before || !areEqual()) {
            if (published.acknowledgements() == before && random.nextInt(20) == 0) {
                nodes.forEach(admin::createTopic);
            }
            advance();
            for (SimulatedController node : nodes) {
                if (!node.isUp()) {
                    // A crash that was planned before the faults ended may come later.
                    node.start(nowMs);
                }
            }
            assertThat(nowMs)
                    .as("the time until all nodes have a new topic, all faults being over: %s", nodes)
                    .isLessThan(limitMs);
        }
    }

    /** Lets the network lose and delay messages again, after {@link #heal}. */
    void resumeFaults() {
        isCalm = false;
    }

    SimulatedController leader() {
        return active().orElseThrow();
    }

    /** A node that considers itself the leader. */
    private Optional<SimulatedController> active() {
        return nodes.stream().filter(node -> node.isUp() && node.isActive()).findFirst();
    }

    SimulatedController node(int id) {
        return nodes.get(id - 1);
    }

    /** Asks the leader for a change of the voters, while there are no faults. Returns the answer. */
    ApiError change(VoterChange change) throws IOException {
        List<ApiError> answers = new ArrayList<>();
        leader().loop().change(change, answers::add);
        while (answers.isEmpty()) {
            advance();
        }
        return answers.get(0);
    }

    /** Lets the leader decide a command, while there are no faults. Returns the answer. */
    <R> Harness.Answer<R> call(Command<R> command) throws IOException {
        ControllerLoop leader = leader().loop();
        Harness.Answer<R> answer = new Harness.Answer<>();
        leader.submit(command, answer);
        while (answer.count == 0) {
            advance();
        }
        return answer;
    }

    long nowMs() {
        return nowMs;
    }

    /** Lets time pass. */
    void runFor(long durationMs) throws IOException {
        long endMs = nowMs + durationMs;
        while (nowMs < endMs) {
            advance();
        }
    }

    void createTopics(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            admin.createTopic(leader());
            runFor(50);
        }
    }

    private boolean areEqual() {
        ClusterImage first = nodes.get(0).loop().image();
        boolean isMoverBack = mover.isEmpty() || published.voterIds().contains(mover.getAsInt());
        return isMoverBack
                && nodes.stream()
                        .allMatch(node -> node.loop().image().equals(first)
                                && node.voterIds().equals(published.voterIds())
                                && node.loop().quorum().voters().stream().allMatch(this::hasPresentAddress));
    }

    private boolean hasPresentAddress(QuorumInfo.Replica voter) {
        return voter.endpoints().stream()
                .anyMatch(endpoint -> nodeAt(endpoint.host()).equals(Optional.of(node(voter.id()))));
    }
}
