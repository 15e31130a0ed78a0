package io.ottla.controller.driver;

import io.ottla.controller.decide.VoterFacts;
import io.ottla.controller.raft.Follower;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What static voters have told this leader about themselves: their folders, addresses and levels of {@code
 * kraft.version}. The settings lack these facts, and the leader needs them to write the voters to the log (KIP-853).
 * Owned by the controller's thread.
 */
final class VoterReports {
    private final Map<Integer, Voter> byId = new HashMap<>();

    /** Forgets the reports of earlier epochs. The voters report to each new leader. */
    void beginEpoch(Voter leader) {
        byId.clear();
        add(leader);
    }

    void add(Voter voter) {
        byId.put(voter.key().id(), voter);
    }

    /** The voters that have reported, including the leader. */
    VoterSet voters() {
        return new VoterSet(byId.values());
    }

    /** @param followers the nodes that fetch from the leader, with the most recent one last */
    VoterFacts facts(VoterSet staticVoters, List<Follower> followers) {
        List<Integer> unready = new ArrayList<>();
        for (int id : staticVoters.ids()) {
            Voter report = byId.get(id);
            if (report == null || report.maxKRaftVersion() == 0 || hasNewFolder(report, followers)) {
                unready.add(id);
            }
        }
        return new VoterFacts((short) 0, List.copyOf(staticVoters.ids()), unready);
    }

    /** Tells if the disk was replaced after the report. With its old folder in the log, the node would have no vote. */
    private static boolean hasNewFolder(Voter report, List<Follower> followers) {
        for (Follower follower : followers.reversed()) {
            if (follower.key().id() == report.key().id()) {
                return !report.is(follower.key());
            }
        }
        return false;
    }
}
