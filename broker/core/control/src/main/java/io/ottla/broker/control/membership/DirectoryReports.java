package io.ottla.broker.control.membership;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the controller in which data folders replicas of this broker lie (KIP-858). If a folder fails, the controller
 * then lets other brokers lead its partitions. Each report is repeated until the controller has taken it. The state
 * belongs to one shard.
 */
public final class DirectoryReports {
    /** The highest number of replicas in one request. */
    static final int REPLICAS_MAX = 2_000;

    static final int RETRY_MS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryReports.class);

    private final Shard owner;
    private final BrokerCommands controller;
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final Queue<Assignment> waiting = new ArrayDeque<>();
    private final List<Runnable> whenTaken = new ArrayList<>();
    private boolean isSending;

    public DirectoryReports(Shard owner, BrokerCommands controller, int brokerId, LongSupplier brokerEpoch) {
        this.owner = owner;
        this.controller = controller;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
    }

    /** Queues a report. Called from any thread. */
    public void report(List<Assignment> replicas) {
        owner.sendEvenIfFull(turn -> {
            waiting.addAll(replicas);
            send();
        });
    }

    /**
     * Calls {@code next} on the owner shard once the controller has taken all reports. The failure of a data folder is
     * announced only then. Otherwise, the controller could conclude that a replica which has just left the folder has
     * lost its records. Called from any thread.
     */
    public void whenTaken(Runnable next) {
        owner.sendEvenIfFull(turn -> {
            whenTaken.add(next);
            send();
        });
    }

    private void send() {
        if (isSending) {
            return;
        }
        if (waiting.isEmpty()) {
            whenTaken.forEach(Runnable::run);
            whenTaken.clear();
            return;
        }
        isSending = true;
        List<Assignment> next = next();
        AssignReplicasToDirs command = new AssignReplicasToDirs(brokerId, brokerEpoch.getAsLong(), next);
        controller.assignReplicasToDirs(command, new CommandReply<>() {
            @Override
            public void done(List<ErrorCode> errors) {
                // An error means that the partition is gone, has changed, or is no longer on this broker.
                owner.sendEvenIfFull(turn -> taken(next.size()));
            }

            @Override
            public void refused(ApiError error) {
                owner.sendEvenIfFull(turn ->
                        turn.timers().at(turn.nowMs() + RETRY_MS, nowMs -> refusedBy(error, next.size())));
            }
        });
    }

    /**
     * The reports for the next request. A replica that has moved twice is in two requests, since the controller checks
     * all reports of a request against the same metadata.
     */
    private List<Assignment> next() {
        List<Assignment> next = new ArrayList<>();
        Set<ReplicaId> replicas = new HashSet<>();
        for (Assignment replica : waiting) {
            if (next.size() == REPLICAS_MAX || !replicas.add(new ReplicaId(replica.topicId(), replica.partitionId()))) {
                break;
            }
            next.add(replica);
        }
        return next;
    }

    private void taken(int count) {
        for (int index = 0; index < count; index++) {
            waiting.remove();
        }
        isSending = false;
        send();
    }

    private void refusedBy(ApiError error, int count) {
        if (error.code() == ErrorCode.UNSUPPORTED_VERSION) {
            // The cluster is too old for this request.
            taken(count);
            return;
        }
        LOG.warn("The controller has not learned yet where {} replicas lie: {}", count, error);
        isSending = false;
        send();
    }
}
