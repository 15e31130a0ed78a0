package io.ottla.controller.driver;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.AppendNoOp;
import io.ottla.controller.decide.BrokerCommand;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Detours;
import io.ottla.controller.decide.FenceStaleBroker;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
 *
 * <p>A turn begins no further command once it has done {@link #WORK_MAX} of work, and the same holds for lost brokers
 * and broken links. Neither begins while that much work is uncommitted, because each response waits for all earlier
 * commits. Light commands, such as most heartbeats, never wait for a later turn.
 */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    /** The highest number of commands that share one sync of the log. */
    private static final int BURST_MAX = 1000;

    /** The highest number of commands that may wait for their commit. Further commands are refused. */
    private static final int UNCOMMITTED_MAX = 16 * BURST_MAX;
    /** In records and visited partitions. A turn may exceed this by one command, or one step of a command. */
    static final int WORK_MAX = 1000;

    private final int epoch;
    private final MetadataMachine machine;
    private final BrokerSessions sessions;
    private final DetourChecks detours;
    private final long noOpIntervalMs;
    private final List<PeriodicCommand<?>> periodic;
    private final LogElections logElections;
    private final OpenHandOvers handOvers;
    private final Deque<Burst> uncommitted = new ArrayDeque<>();
    private final Backlog backlog = new Backlog();
    private final LeadsFirst leadsFirst = new LeadsFirst();
    /** The fence or relief that has begun, and has steps left. */
    private Optional<PendingCommand<?>> loss = Optional.empty();

    private int uncommittedCommands;
    private long uncommittedWork;
    private long openWork;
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
            List<PeriodicCommand<?>> periodic) {
        this.epoch = epoch;
        this.machine = machine;
        this.sessions = sessions;
        this.detours = sessions.detours();
        this.newest = committed;
        this.noOpIntervalMs = noOpIntervalMs;
        this.periodic = periodic;
        this.logElections = new LogElections(sessions.logs());
        this.handOvers = new OpenHandOvers(sessions.logs(), sessions.timeoutMs());
        handOvers.takeOver(machine.image().topics(), machine.lastAppendMs());
    }

    int epoch() {
        return epoch;
    }

    /** Decides waiting commands until the burst is full. Returns how many it has decided or taken from {@code inbox}. */
    int decide(Inbox inbox, long nowMs) {
        sessions.passOverOverdue();
        backlog.endPauses(nowMs);
        int count = 0;
        for (; count < BURST_MAX && backlog.hasReady() && mayWork(0) && !machine.isFull(); count++) {
            work(backlog.remove(), nowMs);
        }
        for (int taken = 0; taken < BURST_MAX; taken++, count++) {
            PendingCommand<?> pending = inbox.poll();
            if (pending == null) {
                break;
            }
            take(pending, nowMs);
        }
        backlog.prolong(sessions, nowMs);
        return count;
    }

    private void take(PendingCommand<?> pending, long nowMs) {
        if (uncommittedCommands >= UNCOMMITTED_MAX) {
            pending.refuse(ControllerLoop.OVERLOADED);
        } else if (pending.command().isLight(machine.input(nowMs))) {
            execute(pending, nowMs);
        } else if (!backlog.hasReady() && mayWork(0) && !machine.isFull()) {
            work(pending, nowMs);
        } else if (!backlog.offer(pending)) {
            pending.refuse(ControllerLoop.OVERLOADED);
        }
    }

    boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** @param spent the work of the open burst that does not count against the caller */
    private boolean mayWork(long spent) {
        return uncommittedWork < WORK_MAX && openWork - spent < WORK_MAX;
    }

    private void work(PendingCommand<?> pending, long nowMs) {
        if (advance(pending, nowMs)) {
            return;
        }
        long pauseMs = HandOverPace.pauseMs(pending.command(), machine.image(), sessions.timeoutMs());
        if (pauseMs > 0) {
            backlog.pause(pending, nowMs + pauseMs);
        } else {
            backlog.resume(pending);
        }
    }

    /** Decides the next step of the command, or the command itself. Returns true in the latter case. */
    private boolean advance(PendingCommand<?> pending, long nowMs) {
        long before = openWork;
        int visited = 0;
        Optional<BrokerCommand.Step> step = pending.takeStep(machine.image(), WORK_MAX);
        if (step.isPresent()) {
            visited = step.get().partitions().size();
            execute(step.get(), nowMs);
        } else {
            if (pending.command() instanceof BrokerCommand<?> command) {
                visited =
                        machine.image().topics().index().on(command.brokerId()).size();
            }
            execute(pending, nowMs);
        }
        openWork = Math.max(openWork, before + visited);
        return step.isEmpty();
    }

    /** Decides a command of the controller itself. */
    <R> void execute(Command<R> command, long nowMs) {
        execute(new PendingCommand<>(command, new NoReply<>()), nowMs);
    }

    private void execute(PendingCommand<?> pending, long nowMs) {
        long before = machine.applied();
        open.add(pending);
        machine.execute(pending, nowMs);
        List<PartitionId> awaited = pending.awaitedHandOvers();
        if (!awaited.isEmpty()) {
            handOvers.holdBack(open.removeLast(), awaited);
        }
        openWork += machine.applied() - before;
    }

    /** Fences brokers that are silent, runs periodic commands and elections, and appends a record to a log that is idle. */
    void runTimers(long nowMs) {
        if (uncommittedWork < WORK_MAX) {
            long spent = openWork;
            handleLosses(spent, nowMs);
            checkDetours(spent, nowMs);
            handOvers.takeDue(machine.image(), WORK_MAX, nowMs).ifPresent(command -> execute(command, nowMs));
        }
        for (PeriodicCommand<?> command : periodic) {
            if (command.takeDue(nowMs)) {
                execute(command.pending(), nowMs);
            }
        }
        if (logElections.isDue(nowMs)) {
            execute(logElections.take(machine.image(), nowMs), nowMs);
        }
        open.addAll(handOvers.takeEnded(machine.image().topics()));
        machine.adjustTo(nowMs);
        if (nowMs >= nextNoOpMs()) {
            execute(new AppendNoOp(), nowMs);
        }
    }

    /** Fences and relieves brokers, as far as the work of one turn allows. The rest stays due. */
    private void handleLosses(long spent, long nowMs) {
        sessions.passOverOverdue();
        passOnLeads(spent, nowMs);
        while (mayWork(spent)) {
            loss = loss.isPresent() ? loss : takeLoss(nowMs);
            if (loss.isEmpty()) {
                return;
            }
            if (advance(loss.get(), nowMs)) {
                loss = Optional.empty();
            }
        }
    }

    private void passOnLeads(long spent, long nowMs) {
        List<Integer> lost = sessions.lost(nowMs);
        while (mayWork(spent)) {
            Optional<BrokerCommand.Step> step = leadsFirst.take(lost, machine.image(), WORK_MAX);
            if (step.isEmpty()) {
                return;
            }
            long before = openWork;
            execute(step.get(), nowMs);
            // The search for the leads is work too, but far less than a record for each partition.
            openWork = Math.max(openWork, before + WORK_MAX / 4);
        }
    }

    private void checkDetours(long spent, long nowMs) {
        while (mayWork(spent) && detours.isDue()) {
            Detours check = detours.take(machine.image().topics(), WORK_MAX);
            openWork += check.partitions().size();
            execute(check, nowMs);
        }
    }

    private Optional<PendingCommand<?>> takeLoss(long nowMs) {
        List<BrokerSessions.Stale> stale = sessions.stale(nowMs);
        if (stale.isEmpty()) {
            return sessions.takeRelief(nowMs).map(relief -> new PendingCommand<>(relief, new NoReply<>()));
        }
        BrokerSessions.Stale first = stale.getFirst();
        LOG.info("Broker {} sent no heartbeat for {} ms and is fenced", first.brokerId(), first.silentMs());
        sessions.expire(first.brokerId(), nowMs);
        Set<Integer> lost =
                stale.stream().map(BrokerSessions.Stale::brokerId).collect(Collectors.toCollection(TreeSet::new));
        return Optional.of(new PendingCommand<>(
                new FenceStaleBroker(first.brokerId(), first.brokerEpoch(), lost), new NoReply<>()));
    }

    void clockWasSet(long byMs) {
        sessions.clockWasSet(byMs);
        handOvers.clockWasSet(byMs);
        backlog.endPauses(Long.MAX_VALUE);
    }

    private long nextNoOpMs() {
        return noOpIntervalMs > 0 ? machine.lastAppendMs() + noOpIntervalMs : Long.MAX_VALUE;
    }

    long nextDeadlineMs() {
        long nextMs = nextNoOpMs();
        if (uncommittedWork < WORK_MAX) {
            boolean hasWork = backlog.hasReady() || loss.isPresent() || detours.isDue();
            nextMs = hasWork ? 0 : Math.min(nextMs, Math.min(sessions.nextExpiryMs(), handOvers.nextMs()));
        }
        for (PeriodicCommand<?> command : periodic) {
            nextMs = Math.min(nextMs, command.nextMs());
        }
        return Math.min(nextMs, Math.min(backlog.nextPauseEndMs(), logElections.nextMs()));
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
        uncommitted.add(new Burst(endOffset, image, delta, open, machine.lastAppendMs(), openWork));
        delta.ifPresent(changes -> detours.changed(changes, image.topics()));
        delta.ifPresent(changes -> handOvers.changed(changes, machine.lastAppendMs()));
        uncommittedWork += openWork;
        openWork = 0;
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
        uncommittedWork -= uncommitted.remove().work();
    }

    /** Refuses all commands that have no reply yet. Called when this node no longer leads or has failed. */
    void refuseAll(ApiError error) {
        uncommitted.forEach(burst -> burst.commands().forEach(pending -> pending.refuse(error)));
        open.forEach(pending -> pending.refuse(error));
        handOvers.takeAll().forEach(pending -> pending.refuse(error));
        backlog.endPauses(Long.MAX_VALUE);
        while (backlog.hasReady()) {
            backlog.remove().refuse(error);
        }
        uncommitted.clear();
        open.clear();
    }
}
