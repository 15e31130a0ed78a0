package io.ottla.broker.control.report;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.CommandReply;
import io.ottla.controller.ImageListener;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.RemovalGuard;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reports this broker's logs of partitions that have no leader. A log is reported again after each change of its
 * partition, and to each new controller. A fenced broker reports nothing, since it could not lead. One request is under
 * way at a time. The state belongs to one shard.
 *
 * <p>While a reassignment waits for the {@link RemovalGuard}, a log is reported again and again. It counts as unsure
 * until it is verified, and damage may be found afterwards. A leader also reports its log until it is ready for
 * a hand-over, even while its broker shuts down.
 */
public final class LogReporter implements ImageListener {
    /** The highest number of logs in one request. Heartbeats use the same connection. */
    static final int LOGS_MAX = 1_000;

    static final int RETRY_MS = 250;

    private final Shard owner;
    private final BrokerCommands controller;
    private final Logs logs;
    private final int brokerId;
    private final Uuid incarnationId;
    private final SequencedSet<PartitionId> unreported = new LinkedHashSet<>();
    private final Set<PartitionId> postponed = new LinkedHashSet<>();

    /** Those of the unreported partitions whose copy has stalled. */
    private final Set<PartitionId> stalled = new HashSet<>();

    private boolean isBusy;

    /** Written by the controller's thread. */
    private volatile ClusterImage newest;

    /** This broker's logs. */
    @FunctionalInterface
    public interface Logs {
        /** Calls {@code then}, on any thread, with the reports of the logs that are open and have stopped changing. */
        void describe(List<PartitionId> partitions, TopicsImage topics, Consumer<List<LogReport>> then);
    }

    /** @param incarnationId the id of this start of the broker */
    public LogReporter(Shard owner, BrokerCommands controller, Logs logs, int brokerId, Uuid incarnationId) {
        this.owner = owner;
        this.controller = controller;
        this.logs = logs;
        this.brokerId = brokerId;
        this.incarnationId = incarnationId;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        newest = after;
        if (!isUnfenced(after)) {
            return;
        }
        boolean isAllNews = !isUnfenced(before)
                || before.applied().epoch() != after.applied().epoch();
        if (isAllNews || !delta.topics().isEmpty()) {
            owner.sendEvenIfFull(turn -> {
                if (isAllNews) {
                    after.topics().forEach(after.topics().index().on(brokerId).all(), this::note);
                } else {
                    delta.topics().values().forEach(this::note);
                }
                send();
            });
        }
    }

    /** Reports a log once, so that the controller can replace a damaged leader. Called on the partition's shard. */
    public void reportStalled(Partition partition) {
        PartitionId id = new PartitionId(partition.topicId(), partition.name().partition());
        if (newest != null) {
            owner.sendEvenIfFull(turn -> {
                stalled.add(id);
                postpone(List.of(id), turn);
            });
        }
    }

    /** Reports the log of a leader that is ready for its hand-over. Called on the partition's shard. */
    public void reportHandedOver(Partition partition) {
        PartitionId id = new PartitionId(partition.topicId(), partition.name().partition());
        if (newest != null) {
            owner.sendEvenIfFull(turn -> {
                unreported.add(id);
                send();
            });
        }
    }

    private void note(ImageDelta.TopicDelta change) {
        switch (change) {
            case ImageDelta.Created created ->
                note(created.topic(), created.topic().partitions().keySet());
            case ImageDelta.Changed changed -> note(changed.after(), changed.partitions());
            case ImageDelta.Deleted deleted -> {}
        }
    }

    private void note(TopicImage topic, Set<Integer> partitions) {
        partitions.forEach(id -> note(topic, id, topic.partition(id)));
    }

    private void note(TopicImage topic, int id, PartitionRegistration partition) {
        if (!partition.hasLeader() || !partition.removingReplicas().isEmpty() || handsOver(partition)) {
            unreported.add(new PartitionId(topic.id(), id));
        }
    }

    private boolean handsOver(PartitionRegistration partition) {
        return partition != null && partition.isHandingOver() && partition.leader() == brokerId;
    }

    private boolean isUnfenced(ClusterImage image) {
        BrokerRegistration own = image.nodes().broker(brokerId);
        return own != null && !own.fenced() && own.incarnationId().equals(incarnationId);
    }

    private boolean holdsUpMove(PartitionId id, ClusterImage image) {
        PartitionRegistration partition = id.in(image.topics());
        return partition != null
                && partition.hasLeader()
                && RemovalGuard.of(partition, image.nodes()).reporters().contains(brokerId);
    }

    private boolean needsReport(PartitionId id, boolean isStalled, ClusterImage image) {
        PartitionRegistration partition = id.in(image.topics());
        return partition != null
                && (!partition.hasLeader() || (isStalled && partition.isr().size() == 1))
                && partition.replicas().size() > 1
                && partition.replicas().contains(brokerId)
                && image.nodes().isOnline(brokerId, partition.directoryOf(brokerId));
    }

    private void send() {
        ClusterImage image = newest;
        if (isBusy || !isUnfenced(image)) {
            return;
        }
        List<PartitionId> next = new ArrayList<>();
        while (next.size() < LOGS_MAX && !unreported.isEmpty()) {
            PartitionId id = unreported.removeFirst();
            boolean isWanted = needsReport(id, stalled.remove(id), image) || holdsUpMove(id, image);
            if ((isWanted && image.nodes().isActive(brokerId)) || handsOver(id.in(image.topics()))) {
                next.add(id);
            }
        }
        if (!next.isEmpty()) {
            isBusy = true;
            long brokerEpoch = image.nodes().broker(brokerId).epoch();
            logs.describe(
                    next, image.topics(), reports -> submit(new ReportLogs(brokerId, brokerEpoch, reports), next));
        }
    }

    private void submit(ReportLogs command, List<PartitionId> wanted) {
        if (command.reports().isEmpty()) {
            ended(wanted);
            return;
        }
        controller.reportLogs(command, new CommandReply<>() {
            @Override
            public void done(ReportLogs.Done taken) {
                Set<PartitionId> left = new LinkedHashSet<>(wanted);
                command.reports().stream()
                        .filter(report -> !report.isCatchingUp())
                        .map(LogReport::id)
                        .filter(id -> !holdsUpMove(id, newest))
                        .forEach(left::remove);
                ended(left);
            }

            @Override
            public void refused(ApiError error) {
                // A controller that does not offer the request elects without reports.
                ended(error.code() == ErrorCode.UNSUPPORTED_VERSION ? List.of() : wanted);
            }
        });
    }

    /** Goes on with the next request, and tries the partitions in {@code left} again later. Called from any thread. */
    private void ended(Collection<PartitionId> left) {
        owner.sendEvenIfFull(turn -> {
            postpone(left, turn);
            isBusy = false;
            send();
        });
    }

    private void postpone(Collection<PartitionId> partitions, ShardTurn turn) {
        if (postponed.isEmpty() && !partitions.isEmpty()) {
            turn.timers().at(turn.nowMs() + RETRY_MS, nowMs -> {
                unreported.addAll(postponed);
                postponed.clear();
                send();
            });
        }
        postponed.addAll(partitions);
    }
}
