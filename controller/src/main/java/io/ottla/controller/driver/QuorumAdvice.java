package io.ottla.controller.driver;

import io.ottla.controller.raft.Abstention;
import io.ottla.controller.raft.OtherHistoryException;
import io.ottla.controller.raft.RaftCore;
import io.ottla.controller.raft.RaftTimeouts;
import io.ottla.controller.raft.Role;
import io.ottla.controller.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator why the quorum stands still, and how to go on. Owned by the controller's thread. */
final class QuorumAdvice {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumAdvice.class);

    /** A usual start or election is over after this time. */
    private static final long PATIENCE_MS = 10_000;

    private static final String FOR_OBSERVER = "This node gets no metadata, since no active controller responds. Most"
            + " of the controllers must run and reach each other. With an authorizer, this node's user needs"
            + " ClusterAction";

    private long dueMs = PATIENCE_MS;
    private Optional<String> last = Optional.empty();

    /** Logs each piece of advice once, when the node has had no leader for a while. */
    void giveIfDue(RaftCore core, QuorumHistory.State quorum, long logEndOffset, long steadyMs) {
        Role role = core.role();
        if (role instanceof Role.Leader || (role instanceof Role.Follower follower && follower.hasFetched())) {
            dueMs = steadyMs + PATIENCE_MS;
            last = Optional.empty();
        } else if (steadyMs >= dueMs) {
            dueMs = steadyMs + PATIENCE_MS;
            String advice = quorum.voters().isVoter(core.self())
                    ? "The metadata quorum has no leader. "
                            + core.abstention()
                                    .map(why -> forEmptyVoter(why, logEndOffset))
                                    .orElseGet(() -> forSurvivor(quorum))
                    : FOR_OBSERVER;
            if (!last.equals(Optional.of(advice))) {
                LOG.warn("{}", advice);
                last = Optional.of(advice);
            }
        }
    }

    static String forEmptyVoter(Abstention why, long logEndOffset) {
        String accept = "start this node once with " + MetadataCheck.ACCEPTED_END_KEY + "=" + logEndOffset;
        if (why.absent().isEmpty()) {
            return "This controller has lost metadata, and finds no other that has it. Start the other controllers,"
                    + " or restore the log directory of one from a copy. To go on without the lost metadata, " + accept;
        }
        if (why.seemsNew()) {
            return "This controller's log directory is new, and it waits for the voters " + why.absent()
                    + ", which may have the cluster's metadata. After " + RaftTimeouts.FOUNDING_KEY + ", by default "
                    + Abstention.FOUNDING_PATIENCE_MS / 1_000
                    + " s, a majority of empty voters founds a new cluster without them. If the cluster is not new,"
                    + " start them now, or stop this node";
        }
        return "This controller's log directory was empty, damaged or restored, so it votes only when it has heard the"
                + " voters "
                + why.absent()
                + ". Start them, on newly formatted log directories if theirs are lost. With a dynamic quorum,"
                + " their --initial-controllers must name all present voters. To give up the metadata that only they"
                + " have, " + accept;
    }

    static String forSurvivor(QuorumHistory.State quorum) {
        String advice = "Start the other voters of " + quorum.voters().ids()
                + ". If their log directories are lost, first run 'ottla format' there with this cluster's id";
        return quorum.kraftVersion() == 0
                ? advice
                : quorum.voters().all().stream()
                        .flatMap(voter -> voter.endpoints().stream().limit(1).map(address -> entry(voter, address)))
                        .collect(Collectors.joining(",", advice + " and --initial-controllers ", ""));
    }

    private static String entry(Voter voter, Voter.Endpoint address) {
        String host = address.host().contains(":") ? "[" + address.host() + "]" : address.host();
        return voter.key().id() + "@" + host + ":" + address.port() + ":"
                + voter.key().directoryId();
    }

    /** The error that stops a node whose leader has another history. */
    static IOException stop(OtherHistoryException cause, boolean isVoter, Path logFolder) {
        String steps = isVoter
                ? "To keep this node's metadata, stop the other controllers, replace their metadata log directories"
                        + " with newly formatted ones, and start all. To keep theirs, "
                : "Start it again: it then gives up the last records, if it can. If it stops again, restore the"
                        + " controllers' log directories. To take their metadata as it is, ";
        return new IOException(
                "This node and the active controller have different histories: " + cause.getMessage()
                        + ". Most controllers have lost their log directories, or got old copies. This node stops, and"
                        + " keeps its logs as they are. " + steps + "run 'ottla repair set-aside " + logFolder
                        + "', and start this node again. The"
                        + " logs of topics that they lack then get names that end in -stray",
                cause);
    }
}
