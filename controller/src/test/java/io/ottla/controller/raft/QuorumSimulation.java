package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Runs a quorum in virtual time. Messages are delayed, lost, duplicated and reordered. Links are cut in one or both
 * directions. Members are killed and paused, lose their power, and write snapshots. Disks may be slow to sync. The same
 * seed always gives the same run.
 */
final class QuorumSimulation {
    private static final int LOST_OF_100 = 5;

    /** Short timeouts, so that a run has many elections, and the same members lead again and again. */
    private static final RaftTimeouts IMPATIENT = new RaftTimeouts(100, 200, 200, 10);

    /**
     * Marks the sender of a request to {@link Envelope#ANY_NODE}. If node 3 sends such a request, the receiver sees
     * -103 as the sender. An answer to -103 goes to node 3, which sees ANY_NODE as the sender.
     */
    private static final int ASKED_AS_ANY = -100;

    /**
     * Between two starts, a member sends fewer requests than this. If a member has started twice, the network numbers
     * its request 7 as 2 * REQUESTS_MAX + 7. So the number of an answer tells if the request is from before the last
     * start.
     */
    private static final long REQUESTS_MAX = 1_000_000_000;

    private final Random random;
    private final List<SimulatedMember> members = new ArrayList<>();
    private final CommittedLog committed = new CommittedLog(members);
    private final PriorityQueue<Delivery> network = new PriorityQueue<>();
    private final Set<Link> cut = new HashSet<>();
    private final Set<Integer> paused = new HashSet<>();
    private long nowMs = 1_000;
    private long lastValue;
    private long deliveries;
    private final VoterSet firstVoters;
    private final boolean hasNewVoters;
    private boolean isCalm;
    private boolean isDiskSlow;

    /** @param observers how many members begin without a vote; if there are any, voters are added and removed */
    QuorumSimulation(long seed, int voters, int observers) {
        // Without SplittableRandom, neighbouring seeds would begin with nearly the same number.
        random = new Random(new SplittableRandom(seed).nextLong());
        hasNewVoters = observers > 0;
        firstVoters = SimulatedMember.Entry.voterSet(
                IntStream.rangeClosed(1, voters).boxed().toList());
        RaftTimeouts timeouts = random.nextInt(4) > 0 ? IMPATIENT : RaftTimeouts.DEFAULTS;
        for (int id = 1; id <= voters + observers; id++) {
            members.add(new SimulatedMember(id, firstVoters, timeouts, new Random(random.nextLong()), committed));
        }
        members.forEach(member -> send(member, member.start(nowMs)));
    }

    private record Link(int from, int to) {}

    /** @param order keeps deliveries of one moment in a defined order */
    private record Delivery(long atMs, long order, int from, int to, Envelope envelope)
            implements Comparable<Delivery> {
        @Override
        public int compareTo(Delivery other) {
            int byTime = Long.compare(atMs, other.atMs);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    /** Lets one thing happen, which may be a fault. */
    void step() {
        switch (random.nextInt(100)) {
            case 0 -> {
                SimulatedMember member = any();
                if (member.isUp()) {
                    member.kill(random.nextBoolean());
                }
            }
            case 1, 2 -> {
                // The choice is only among members that are down, so that few stay down for long. Without a majority,
                // little would happen.
                List<SimulatedMember> down =
                        members.stream().filter(member -> !member.isUp()).toList();
                if (!down.isEmpty()) {
                    SimulatedMember member = down.get(random.nextInt(down.size()));
                    send(member, member.start(nowMs));
                }
            }
            case 3 -> cut.add(new Link(any().id(), any().id()));
            case 4 -> splitOff();
            case 5, 6 -> {
                // Links are seldom restored. So the members that are still connected often elect a new leader.
                if (random.nextInt(4) == 0) {
                    cut.clear();
                }
            }
            case 7 -> paused.add(any().id());
            case 8, 9 -> paused.clear();
            case 10 -> resign(any());
            case 11 -> {
                if (random.nextInt(5) == 0) {
                    members.stream().filter(SimulatedMember::isUp).forEach(member -> member.kill(true));
                }
            }
            case 12 -> isDiskSlow = !isDiskSlow;
            case 13, 22, 23, 24 -> {
                SimulatedMember member = any();
                if (member.isUp()) {
                    send(member, member.takeSnapshot(nowMs));
                }
            }
            case 14, 25, 26, 27 -> changeVoter();
            case 28 -> replaceDisks();
            case 15, 16, 17, 18, 19, 20 -> writeSeveral();
            case 21 -> restartLeader();
            case 29 -> reportEnd();
            default -> advance();
        }
    }

    /** Tells a member that another member has ended. This may be wrong. */
    private void reportEnd() {
        SimulatedMember member = any();
        if (member.isUp()) {
            send(member, member.step(new RaftInput.Ended(leaderOrAny().id()), nowMs));
        }
    }

    private void changeVoter() {
        int id = any().id();
        members.stream()
                .filter(member -> hasNewVoters && member.isLeader() && !paused.contains(member.id()))
                .forEach(leader -> {
                    List<Envelope> messages = changeVoter(leader, id);
                    if (random.nextInt(4) == 0) {
                        leader.kill(random.nextBoolean());
                        committed.happened(Scenario.A_LEADER_DIES_WHILE_VOTERS_CHANGE);
                    } else {
                        send(leader, messages);
                    }
                });
    }

    /**
     * Asks a leader for a change of the voters. Often, the change reaches at most one other member, and the rest elect
     * a leader that does not know of the change.
     */
    private List<Envelope> changeVoter(SimulatedMember leader, int id) {
        if (random.nextBoolean()) {
            cut.clear();
            splitOff(new HashSet<>(List.of(leader.id(), any().id())));
        }
        return leader.changeVoter(id, nowMs);
    }

    /** Gives empty disks to any set of voters. Most of them are formatted with their old directory ids. */
    private void replaceDisks() {
        if (!hasNewVoters && random.nextInt(6) == 0) {
            int ofFour = 1 + random.nextInt(3);
            for (SimulatedMember member : members) {
                if (random.nextInt(4) < ofFour) {
                    replaceDisk(member, random.nextInt(8) > 0);
                }
            }
        }
    }

    private void replaceDisk(SimulatedMember member, boolean keepsId) {
        member.replaceDisk(keepsId);
        // No connection lasts as long as the replacement.
        network.removeIf(delivery -> delivery.from() == member.id() || delivery.to() == member.id());
        committed.diskLost(firstVoters);
        if (random.nextBoolean()) {
            send(member, member.start(nowMs));
        }
    }

    private void restartLeader() {
        Optional<SimulatedMember> leader =
                members.stream().filter(SimulatedMember::isLeader).findAny();
        if (leader.isPresent() && random.nextInt(4) == 0) {
            leader.get().kill(true);
            committed.happened(Scenario.A_LEADER_LOSES_POWER_AND_RESTARTS_AT_ONCE);
            send(leader.get(), leader.get().start(nowMs));
        }
    }

    /** Cuts off one or two members. Often, one of them is the leader. */
    private void splitOff() {
        Set<Integer> minority = new HashSet<>(Set.of(leaderOrAny().id()));
        if (random.nextBoolean()) {
            minority.add(any().id());
        }
        splitOff(minority);
    }

    private void splitOff(Set<Integer> minority) {
        for (int inside : minority) {
            for (SimulatedMember outside : members) {
                if (!minority.contains(outside.id())) {
                    cut.add(new Link(inside, outside.id()));
                    cut.add(new Link(outside.id(), inside));
                }
            }
        }
    }

    /** Often a member that considers itself the leader, and otherwise any member. */
    private SimulatedMember leaderOrAny() {
        return members.stream()
                .filter(member -> member.isLeader() && random.nextBoolean())
                .findAny()
                .orElseGet(this::any);
    }

    /** Writes values at all members that consider themselves the leader. A former leader may still have clients. */
    private void writeSeveral() {
        int count = 1 + random.nextInt(8);
        for (SimulatedMember member : members) {
            for (int i = 0; i < count && member.isLeader() && !paused.contains(member.id()); i++) {
                lastValue++;
                send(member, member.append(lastValue, nowMs));
            }
        }
    }

    private SimulatedMember any() {
        return members.get(random.nextInt(members.size()));
    }

    private void resign(SimulatedMember member) {
        if (member.isUp()) {
            send(member, member.step(new RaftInput.Resign(), nowMs));
        }
    }

    /** Writes a value at a member that considers itself the leader. Returns the value; 0 if there is no such member. */
    private long write() {
        for (SimulatedMember member : members) {
            if (member.isLeader() && !paused.contains(member.id())) {
                lastValue++;
                send(member, member.append(lastValue, nowMs));
                return lastValue;
            }
        }
        return 0;
    }

    /** Advances the clock by up to 50 ms, and runs what is due by then. */
    private void advance() {
        long next = nowMs + 1 + random.nextInt(50);
        nowMs = next;
        while (!network.isEmpty() && network.peek().atMs() <= nowMs) {
            deliver(network.poll());
        }
        for (SimulatedMember member : members) {
            if (!member.isUp() || paused.contains(member.id())) {
                continue;
            }
            if (member.hasUnsynced() && (isCalm || random.nextInt(isDiskSlow ? 20 : 2) == 0)) {
                send(member, member.sync(nowMs));
            }
            if (member.isUp() && member.deadlineMs() <= nowMs) {
                send(member, member.step(new RaftInput.Tick(), nowMs));
            }
        }
    }

    private void deliver(Delivery delivery) {
        SimulatedMember target = members.get(delivery.to() - 1);
        SimulatedMember sender = members.get(delivery.from() - 1);
        if (!target.isUp() || !target.accepts(delivery.envelope().message(), sender)) {
            return;
        }
        if (paused.contains(target.id())) {
            // The connections to a paused member hold the message until it goes on.
            network.add(new Delivery(nowMs + 20, deliveries++, delivery.from(), delivery.to(), delivery.envelope()));
            return;
        }
        if (delivery.envelope().message() instanceof RaftMessage.FetchSnapshot && !isCalm && random.nextBoolean()) {
            // A newer snapshot replaces the requested snapshot.
            write();
            send(target, target.takeSnapshot(nowMs));
        }
        if (!target.isUp()) {
            return;
        }
        receive(target, delivery.envelope());
    }

    /**
     * Passes a message to a member. Drops an answer if the member has restarted since its request, because the
     * connection has ended with the process.
     */
    private void receive(SimulatedMember target, Envelope message) {
        boolean isAnswer = message.message() instanceof RaftMessage.Answer;
        if (!isAnswer || message.correlation() / REQUESTS_MAX == target.starts()) {
            long correlation = isAnswer ? message.correlation() % REQUESTS_MAX : message.correlation();
            Envelope received = new Envelope(message.peer(), correlation, message.message());
            send(target, target.step(new RaftInput.Received(received), nowMs));
        }
    }

    private void send(SimulatedMember sender, List<Envelope> messages) {
        boolean isElected = sender.takeElected();
        if (isElected && !isCalm && random.nextInt(5) == 0) {
            sender.kill(random.nextBoolean());
            committed.happened(Scenario.A_LEADER_DIES_BEFORE_OTHERS_HAVE_ITS_RECORDS);
            return;
        }
        transmit(sender, messages);
        if (isElected && hasNewVoters && !isCalm && random.nextInt(4) > 0) {
            // An operator repeats a request that the last leader has left without an answer.
            transmit(sender, changeVoter(sender, any().id()));
        }
    }

    private void transmit(SimulatedMember sender, List<Envelope> messages) {
        for (Envelope message : messages) {
            int target = target(message.peer());
            boolean isLost =
                    !isCalm && (random.nextInt(100) < LOST_OF_100 || cut.contains(new Link(sender.id(), target)));
            int copies = isLost ? 0 : isCalm || random.nextInt(50) > 0 ? 1 : 2;
            for (int i = 0; i < copies; i++) {
                long delayMs = 1L + random.nextInt(isCalm || random.nextInt(10) > 0 ? 5 : 1_000);
                boolean isRequest = message.message() instanceof RaftMessage.Request;
                long correlation = message.correlation() + (isRequest ? sender.starts() * REQUESTS_MAX : 0);
                Envelope arriving = new Envelope(origin(sender.id(), message.peer()), correlation, message.message());
                network.add(new Delivery(nowMs + delayMs, deliveries++, sender.id(), target, arriving));
            }
        }
    }

    /** The node that a message goes to. Requests to any node are sent to one chosen at random. */
    private int target(int peer) {
        if (peer == Envelope.ANY_NODE) {
            return any().id();
        }
        return peer <= ASKED_AS_ANY ? ASKED_AS_ANY - peer : peer;
    }

    /** The sender as the receiver sees it. A request to {@link Envelope#ANY_NODE} is also answered by ANY_NODE. */
    private static int origin(int sender, int peer) {
        if (peer == Envelope.ANY_NODE) {
            return ASKED_AS_ANY - sender;
        }
        return peer <= ASKED_AS_ANY ? Envelope.ANY_NODE : sender;
    }

    /** Ends all faults. The quorum must elect a leader and commit a new record soon. */
    void heal() {
        isCalm = true;
        cut.clear();
        paused.clear();
        members.stream().filter(SimulatedMember::hasNewId).forEach(member -> replaceDisk(member, true));
        members.stream().filter(member -> !member.isUp()).forEach(member -> send(member, member.start(nowMs)));
        long limitMs = nowMs + 60_000;
        long value = 0;
        while (value == 0 || !committed.contains(value)) {
            advance();
            if (value == 0 || random.nextInt(100) == 0) {
                value = write();
            }
            assertThat(nowMs)
                    .as("the time until a record is committed, all faults being over: %s", members)
                    .isLessThan(limitMs);
        }
        long end = committed.size();
        while (members.stream().anyMatch(member -> member.highWatermark() < end)) {
            advance();
            assertThat(nowMs)
                    .as("the time until all members have all records: %s", members)
                    .isLessThan(limitMs);
        }
        for (SimulatedMember member : members) {
            assertThat(member.currentVoters())
                    .as("the voters that %s knows", member)
                    .isEqualTo(committed.voters().orElse(firstVoters));
        }
    }

    CommittedLog committed() {
        return committed;
    }
}
