package io.ottla.broker.cli.move;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.rule.Status;
import io.ottla.storage.log.SpaceReserve;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Tells if a running cluster can spare a node. The move stops one, so each other node has to be there and up to date. */
public record ClusterHealth(ClusterState state, CommandLines commands) {
    /** The findings of {@code ottla status} that bar the move. */
    private static final Set<Kind> OBSTACLES = Collections.unmodifiableSet(EnumSet.of(
            Kind.NO_CONTROLLER,
            Kind.CONTROLLER_AWAY,
            Kind.BROKER_DOWN,
            Kind.BROKER_SILENT,
            Kind.BROKER_UNREACHED,
            Kind.DISK_HANGS,
            Kind.FOLDER_OFFLINE,
            Kind.NO_LEADER,
            Kind.WRITES_REFUSED,
            Kind.UNDER_REPLICATED,
            Kind.MOVES));

    private static final int VOTERS_MIN = 3;

    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (var found : Status.of(state).findings()) {
            if (OBSTACLES.contains(found.kind())) {
                String command = commands.of(found.command()).map(" "::concat).orElse("");
                findings.add(Finding.obstacle(
                        Finding.CLUSTER, found.sentence() + ". " + found.cause(), found.remedy() + command));
            }
        }
        for (ClusterState.Broker broker : state.brokers()) {
            broker.folders().stream()
                    .filter(one -> one.hasSize() && one.usableBytes() < SpaceReserve.DEFAULT.bytesOf(one.totalBytes()))
                    .forEach(one -> findings.add(Finding.obstacle(
                            "broker " + broker.id(),
                            "its log directory " + one.path() + " has less room than Ottla keeps in reserve",
                            "Free some space, or Ottla takes no records there.")));
        }
        if (state.quorum()
                .filter(Quorum::isActive)
                .filter(quorum -> quorum.voters().size() < VOTERS_MIN)
                .isPresent()) {
            findings.add(Finding.note(
                    Finding.CLUSTER, "it has no voter to spare, so no leader is elected while a controller restarts"));
        }
        return findings;
    }
}
