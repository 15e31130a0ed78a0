package io.ottla.controller.driver;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.AppendNoOp;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.FenceStaleBroker;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides commands while this node is the active controller. Each decision takes all earlier decisions into account,
 * committed or not. A burst is a group of decisions that share one sync of the log. Owned by the controller's thread.
 *
 * <pre>
 *   commands ─► open burst ─► bursts in the log ─► committed: image published, replies sent
 *                                              └─► leadership lost: commands refused, images dropped
 * </pre>
 */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    /** The highest number of commands that share one sync of the log. */
    private static final int BURST_MAX = 1000;

    /** The highest number of commands that may wait for their commit. Further commands are refused. */
    private static final int UNCOMMITTED_MAX = 16 * BURST_MAX;

    private final int epoch;
    private final MetadataMachine machine;
    private final BrokerSessions sessions;
    private final long noOpIntervalMs;
    private final List<PeriodicCommand> periodic;
    private final LogElections logElections;
    private final Deque<Burst> uncommitted = new ArrayDeque<>();
    private int uncommittedCommands;
    /** The commands of the open burst. Further commands still join it. */
    private List<PendingCommand<?>> open = new ArrayList<>();

    /** The image after all bursts that have ended. */
    private ClusterImage newest;

    /**
     * @param epoch the epoch that this node leads
     * @param committed the last published image
     * @param noOpIntervalMs how often an idle controller appends a record; 0 for never
     */
    Leadership(
            int epoch,
            MetadataMachine machine,
            BrokerSessions sessions,
            ClusterImage committed,
            long noOpIntervalMs,
            List<PeriodicCommand> periodic) {
        this.epoch = epoch;
        this.machine = machine;
        this.sessions = sessions;
        this.newest = committed;
        this.noOpIntervalMs = noOpIntervalMs;
        this.periodic = periodic;
        this.logElections = new LogElections(sessions.logs());
    }

    int epoch() {
        return epoch;
    }

    /** Decides waiting commands until the burst is full. Returns how many were taken from {@code inbox}. */
    int decide(Inbox inbox, long nowMs) {
        int count = 0;
        while (count < BURST_MAX && !machine.isFull()) {
            PendingCommand<?> pending = inbox.poll();
            if (pending == null) {
                break;
            }
            count++;
            if (uncommittedCommands < UNCOMMITTED_MAX) {
                open.add(pending);
                machine.execute(pending, nowMs);
            } else {
                pending.refuse(ControllerLoop.OVERLOADED);
            }
        }
        return count;
    }

    /** Decides a command of the controller itself. */
    <R> void execute(Command<R> command, long nowMs) {
        execute(new PendingCommand<>(command, new NoReply<>()), nowMs);
    }

    private void execute(PendingCommand<?> pending, long nowMs) {
        machine.execute(pending, nowMs);
        open.add(pending);
    }

    /** Fences brokers that are silent, runs periodic commands and elections, and appends a record to a log that is idle. */
    void runTimers(long nowMs) {
        Optional<BrokerSessions.Stale> stale = sessions.stale(nowMs);
        while (stale.isPresent()) {
            BrokerSessions.Stale broker = stale.get();
            LOG.info("Broker {} sent no heartbeat for {} ms and is fenced", broker.brokerId(), broker.silentMs());
            sessions.expire(broker.brokerId(), nowMs);
            execute(new FenceStaleBroker(broker.brokerId(), broker.brokerEpoch()), nowMs);
            stale = sessions.stale(nowMs);
        }
        sessions.takeRelief(nowMs).ifPresent(relief -> execute(relief, nowMs));
        for (PeriodicCommand command : periodic) {
            if (command.takeDue(nowMs)) {
                execute(command.pending(), nowMs);
            }
        }
        if (logElections.isDue(nowMs)) {
            execute(logElections.take(machine.image(), nowMs), nowMs);
        }
        machine.adjustTo(nowMs);
        if (nowMs >= nextNoOpMs()) {
            execute(new AppendNoOp(), nowMs);
        }
    }

    void clockWasSet(long byMs) {
        sessions.clockWasSet(byMs);
    }

    private long nextNoOpMs() {
        return noOpIntervalMs > 0 ? machine.lastAppendMs() + noOpIntervalMs : Long.MAX_VALUE;
    }

    long nextDeadlineMs() {
        long nextMs = Math.min(sessions.nextExpiryMs(), nextNoOpMs());
        for (PeriodicCommand command : periodic) {
            nextMs = Math.min(nextMs, command.nextMs());
        }
        return Math.min(nextMs, logElections.nextMs());
    }

    /** Notes that the quorum itself has appended a record, such as a change of voters. */
    void appended(long nowMs) {
        machine.markApplied(nowMs);
    }

    /** Ends the open burst, which now waits for its commit. */
    void endBurst(long endOffset) {
        ClusterImage image = machine.builder().visible();
        boolean hasRecords = image.applied().offset() != newest.applied().offset();
        if (!hasRecords && open.isEmpty()) {
            return;
        }
        Optional<ImageDelta> delta = hasRecords ? Optional.of(machine.builder().takeDelta(newest)) : Optional.empty();
        uncommitted.add(new Burst(endOffset, image, delta, open, machine.lastAppendMs()));
        uncommittedCommands += open.size();
        open = new ArrayList<>();
        newest = image;
    }

    /** The next burst, if it is committed. {@link #release} then removes it. */
    Optional<Burst> nextCommitted(long highWatermark) {
        return Optional.ofNullable(uncommitted.peek()).filter(burst -> burst.endOffset() <= highWatermark);
    }

    /**
     * Sends the replies of the next burst, and removes the burst. Called after the burst's image is published. If
     * publishing fails, {@link #refuseAll} still answers the commands.
     */
    void release() {
        List<PendingCommand<?>> commands = uncommitted.element().commands();
        commands.forEach(PendingCommand::release);
        uncommittedCommands -= commands.size();
        uncommitted.remove();
    }

    /** Refuses all commands that have no reply yet. Called when this node no longer leads or has failed. */
    void refuseAll(ApiError error) {
        uncommitted.forEach(burst -> burst.commands().forEach(pending -> pending.refuse(error)));
        open.forEach(pending -> pending.refuse(error));
        uncommitted.clear();
        open.clear();
    }
}
