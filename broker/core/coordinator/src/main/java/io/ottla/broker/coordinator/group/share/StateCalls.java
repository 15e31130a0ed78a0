package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a {@link StateJob}, with one call for each partition. The answers may come on any thread. */
public final class StateCalls {
    private static final Logger LOG = LoggerFactory.getLogger(StateCalls.class);

    private StateCalls() {}

    /** Reports to {@code group} when all calls are answered, so that none of them can overtake the next job. */
    public static void start(StateJob job, ShareStates states, Consumer<GroupCommand> group) {
        StateJob.Change change = job.change();
        List<CompletableFuture<StateAnswer<Void>>> answers = new ArrayList<>();
        change.partitions().forEach((topic, partition) -> {
            SharePartitionKey key = new SharePartitionKey(change.groupId(), topic, partition);
            CompletableFuture<StateAnswer<Void>> answer = new CompletableFuture<>();
            answers.add(answer);
            switch (change) {
                case StateJob.Restart restart -> {
                    long startOffset = restart.startOffsets().get(key);
                    if (job instanceof StateJob.Initialize && startOffset == ShareStates.UNKNOWN) {
                        begin(states, key, restart.stateEpoch(), answer::complete);
                    } else {
                        states.initialize(key, restart.stateEpoch(), startOffset, answer::complete);
                    }
                }
                case StateJob.Restoration restoration -> restore(states, key, answer::complete);
                case StateJob.Deletion deletion -> states.delete(key, answer::complete);
            }
        });
        CompletableFuture<Void> unused = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> group.accept(result(job, answers)));
    }

    /** A state that exists already has outlived the group's records. A new choice of its start could skip a backlog. */
    private static void begin(
            ShareStates states, SharePartitionKey key, int stateEpoch, Consumer<StateAnswer<Void>> then) {
        states.summary(key, summary -> {
            if (summary.isFailure()) {
                then.accept(StateAnswer.failed(summary.error()));
            } else {
                states.initialize(key, stateEpoch, summary.value().startOffset(), then);
            }
        });
    }

    /** Nothing tells which records were done, so the group gets them all. The leader moves on to the log's start. */
    private static void restore(ShareStates states, SharePartitionKey key, Consumer<StateAnswer<Void>> then) {
        states.summary(key, summary -> {
            if (summary.isFailure()) {
                then.accept(StateAnswer.failed(summary.error()));
            } else if (summary.value().equals(StateSummary.NONE)) {
                LOG.warn(
                        "The share group {} has lost its state in partition {} of the topic {}, and starts again at"
                                + " the oldest record. To skip those that are done, stop its workers and reset its offsets",
                        LogText.printable(key.groupId()),
                        key.partition(),
                        key.topicId());
                states.initialize(key, ShareStates.RESTORED_EPOCH, 0, then);
            } else {
                then.accept(StateAnswer.DONE);
            }
        });
    }

    private static StateJob.Result result(StateJob job, List<CompletableFuture<StateAnswer<Void>>> answers) {
        StateAnswer<Void> worst = answers.stream()
                .map(CompletableFuture::join)
                .filter(StateAnswer::isFailure)
                .findFirst()
                .orElse(StateAnswer.DONE);
        if (worst.isFailure() && job instanceof StateJob.Initialize initialize && !initialize.isRetry()) {
            LOG.warn(
                    "The share group {} waits for new partitions, since their state could not be stored: {}. It keeps trying."
                            + " If this lasts, check the replicas of __share_group_state",
                    LogText.printable(job.change().groupId()),
                    worst.error());
        }
        return new StateJob.Result(job, worst.error());
    }
}
