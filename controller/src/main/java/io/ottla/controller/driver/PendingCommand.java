package io.ottla.controller.driver;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerCommand;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.SortedPartitions;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A submitted command with its decision and reply. Owned by the controller's thread. Other threads may call only {@link
 * #refuse}.
 */
final class PendingCommand<R> {
    private static final Logger LOG = LoggerFactory.getLogger(PendingCommand.class);

    private final Command<R> command;
    private final CommandReply<R> reply;
    private final AtomicBoolean answered = new AtomicBoolean();
    private Decision<R> decision;
    /** The last partition of the steps so far. */
    private TopicPartition steppedTo = SortedPartitions.START;

    PendingCommand(Command<R> command, CommandReply<R> reply) {
        this.command = command;
        this.reply = reply;
    }

    Command<R> command() {
        return command;
    }

    /**
     * Takes the next step, with up to {@code max} partitions. Empty if the command itself is due, as when few partitions
     * are left to change. A cluster's only broker needs no steps, since no other broker waits.
     */
    Optional<BrokerCommand.Step> takeStep(ClusterImage image, int max) {
        if (!(command instanceof BrokerCommand<?> ofBroker)
                || image.nodes().brokers().size() < 2) {
            return Optional.empty();
        }
        TopicsImage topics = image.topics();
        List<TopicPartition> next = topics.counts().inSyncOn(ofBroker.brokerId()) > max
                ? topics.index().on(ofBroker.brokerId()).after(steppedTo, max)
                : List.of();
        if (next.isEmpty()) {
            return Optional.empty();
        }
        steppedTo = next.getLast();
        return Optional.of(new BrokerCommand.Step(ofBroker, next));
    }

    Optional<Sender.Source> sentBy() {
        return command.sentBy();
    }

    /** Decides the command. The caller carries out the decision. After an exception, only this command is refused. */
    Decision<R> decide(DecisionInput input) {
        try {
            decision = command.decide(input);
        } catch (RuntimeException e) {
            LOG.error("The decision of {} failed, so the command is refused", command.name(), e);
            decision = new Decision.Rejected<>(new ApiError(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "The controller failed to decide. The error is in the controller's log."));
        }
        return decision;
    }

    /** The partitions whose hand-overs must end before the reply. Called after {@link #decide}. */
    List<PartitionId> awaitedHandOvers() {
        if (!command.awaitsHandOvers() || !(decision instanceof Decision.Accepted<R> accepted)) {
            return List.of();
        }
        List<PartitionId> asked = new ArrayList<>();
        for (VersionedRecord record : accepted.records()) {
            if (record.message() instanceof PartitionChangeRecord change
                    && HandOver.in(change.unknownTaggedFields()) != HandOver.NONE) {
                asked.add(new PartitionId(change.topicId(), change.partitionId()));
            }
        }
        return List.copyOf(asked);
    }

    /** Called when the {@link #awaitedHandOvers} have ended. */
    void handedOver(TopicsImage topics) {
        if (decision instanceof Decision.Accepted<R> accepted) {
            decision = Decision.reply(command.afterHandOvers(accepted.reply(), topics));
        }
    }

    /** Turns the decision into a refusal, because it cannot be carried out. {@link #release} sends the refusal. */
    void overrule(ApiError error) {
        decision = new Decision.Rejected<>(error);
    }

    /** Sends the reply of the decision. */
    void release() {
        answer(() -> decision.tell(reply::done, reply::refused));
    }

    /** Sends an error in place of the decision. Has no effect after an earlier answer. */
    void refuse(ApiError error) {
        answer(() -> reply.refused(error));
    }

    private void answer(Runnable call) {
        if (!answered.compareAndSet(false, true)) {
            return;
        }
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.error("The receiver of the reply to {} failed", command.name(), e);
        }
    }
}
