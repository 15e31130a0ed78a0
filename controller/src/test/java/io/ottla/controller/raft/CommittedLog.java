package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The records that the members of a simulated quorum agreed on. The test fails as soon as two members disagree. */
final class CommittedLog {
    private final List<SimulatedMember> members;
    private final List<SimulatedMember.Entry> entries = new ArrayList<>();

    /** For each entry, the epoch whose leader has committed it. */
    private final List<Integer> committedIn = new ArrayList<>();

    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final Map<OffsetAndEpoch, SimulatedMember.Entry> written = new HashMap<>();
    private final Map<Vote, Integer> votes = new HashMap<>();
    private final Set<Scenario> scenarios = EnumSet.noneOf(Scenario.class);

    /** @param members the list to which the simulation adds each new member */
    CommittedLog(List<SimulatedMember> members) {
        this.members = members;
    }

    private record Vote(int voter, int epoch) {}

    /** Checks that no offset has two contents in one epoch, committed or not. */
    void written(long offset, SimulatedMember.Entry entry) {
        SimulatedMember.Entry first = written.putIfAbsent(new OffsetAndEpoch(offset, entry.epoch()), entry);
        if (first != null && !first.equals(entry)) {
            throw new AssertionError("offset " + offset + " of epoch " + entry.epoch() + " has two records");
        }
    }

    /** Checks that a member gives one vote in each epoch. */
    void voted(int voter, int epoch, int candidate) {
        assertThat(votes.merge(new Vote(voter, epoch), candidate, (first, next) -> first))
                .as("the vote of member %d in epoch %d", voter, epoch)
                .isEqualTo(candidate);
    }

    /** Checks that the last record that a leader calls committed is on the disks of a majority. */
    void committed(long highWatermark, SimulatedMember.Entry last, VoterSet voters) {
        long copies = members.stream()
                .filter(member -> member.isCopy(highWatermark - 1, last, voters))
                .count();
        assertThat(copies)
                .as("the copies of offset %d on the disks of the voters %s", highWatermark - 1, voters.ids())
                .isGreaterThanOrEqualTo(voters.majority());
    }

    /** Forgets the epochs that no voter knows any more. If most disks are lost, so are the records that only they had. */
    void diskLost(VoterSet voters) {
        happened(Scenario.A_VOTER_LOSES_ITS_DISK);
        List<SimulatedMember> left =
                members.stream().filter(member -> !member.hasNewId()).toList();
        int lastEpoch = left.stream().mapToInt(SimulatedMember::epoch).max().orElse(0);
        votes.keySet().removeIf(vote -> vote.epoch() > lastEpoch);
        if (members.stream().filter(member -> !member.remembers()).count() < voters.majority()) {
            return;
        }
        happened(Scenario.MOST_VOTERS_LOSE_THEIR_DISKS);
        leaders.keySet().removeIf(epoch -> epoch > lastEpoch);
        written.keySet().removeIf(place -> place.epoch() > lastEpoch);
        List<SimulatedMember.Entry> best = left.stream()
                .map(SimulatedMember::syncedLog)
                .filter(log -> !log.isEmpty())
                .max(Comparator.comparingInt((List<SimulatedMember.Entry> log) ->
                                log.getLast().epoch())
                        .thenComparingInt(List::size))
                .orElse(List.of());
        int kept = 0;
        while (kept < Math.min(best.size(), entries.size()) && best.get(kept).equals(entries.get(kept))) {
            kept++;
        }
        entries.subList(kept, entries.size()).clear();
        committedIn.subList(kept, committedIn.size()).clear();
    }

    void happened(Scenario scenario) {
        scenarios.add(scenario);
    }

    Set<Scenario> scenarios() {
        return scenarios;
    }

    /**
     * Checks that a new leader is the only leader of its epoch, and has all records that were committed in earlier
     * epochs. If its votes arrive late, a later leader may have committed more records. The new leader does not need
     * these.
     */
    void elected(int id, int epoch, List<SimulatedMember.Entry> log) {
        assertThat(leaders.putIfAbsent(epoch, id))
                .as("an earlier leader of epoch " + epoch)
                .isNull();
        int known =
                (int) committedIn.stream().filter(earlier -> earlier < epoch).count();
        assertThat(log.subList(0, Math.min(log.size(), known)))
                .as("the log of leader " + id + " of epoch " + epoch)
                .isEqualTo(entries.subList(0, known));
    }

    /** Checks the committed part of a member's log, and adds its new records to this log. */
    void reached(int id, long highWatermark, List<SimulatedMember.Entry> log) {
        assertThat(log.size()).as("the log end offset of member " + id).isGreaterThanOrEqualTo((int) highWatermark);
        int known = (int) Math.min(highWatermark, entries.size());
        assertThat(log.subList(0, known))
                .as("committed records of member " + id)
                .isEqualTo(entries.subList(0, known));
        for (SimulatedMember.Entry entry : log.subList(known, (int) highWatermark)) {
            entries.add(entry);
            // The last record of a commit always has the epoch of the leader that commits.
            committedIn.add(log.get((int) highWatermark - 1).epoch());
        }
    }

    /** The voters after the last committed change of voters; empty if they never changed. */
    Optional<VoterSet> voters() {
        return entries.stream().flatMap(entry -> entry.voterSet().stream()).reduce((earlier, later) -> later);
    }

    int size() {
        return entries.size();
    }

    boolean contains(long value) {
        return entries.stream().anyMatch(entry -> entry.value() == value);
    }

    int elections() {
        return leaders.size();
    }
}
