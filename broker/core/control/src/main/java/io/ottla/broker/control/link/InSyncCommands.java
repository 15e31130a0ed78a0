package io.ottla.broker.control.link;

import io.ottla.broker.data.replica.InSyncAnswer;
import io.ottla.broker.data.replica.InSyncChange;
import io.ottla.broker.data.replica.InSyncChanges;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AlterPartition.Altered;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Outcome;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.decide.partition.AlterPartition.Refused;
import io.ottla.controller.image.LeaderRecoveryState;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Sends changes of in-sync replicas to the active controller.
 *
 * @param brokerEpoch returns the epoch of this broker's registration
 */
public record InSyncCommands(BrokerCommands controller, int nodeId, LongSupplier brokerEpoch)
        implements InSyncChanges.ToController {
    @Override
    public void send(List<InSyncChanges.Asked> changes, Consumer<List<InSyncAnswer>> answers) {
        List<Proposal> proposals =
                changes.stream().map(InSyncCommands::proposal).toList();
        AlterPartition command = new AlterPartition(nodeId, brokerEpoch.getAsLong(), proposals);
        controller.alterPartition(command, new CommandReply<>() {
            @Override
            public void done(List<Outcome> outcomes) {
                answers.accept(outcomes.stream().map(InSyncCommands::answer).toList());
            }

            @Override
            public void refused(ApiError error) {
                answers.accept(Collections.nCopies(changes.size(), new InSyncAnswer.Refused(error.code())));
            }
        });
    }

    /** RECOVERED tells the controller that the leader has recovered from an unclean election, if there was one. */
    private static Proposal proposal(InSyncChanges.Asked asked) {
        InSyncChange change = asked.change();
        return new Proposal(
                asked.topicId(),
                asked.partition(),
                change.leaderEpoch(),
                change.partitionEpoch(),
                change.inSync().stream()
                        .map(member -> new Member(member.brokerId(), member.brokerEpoch()))
                        .toList(),
                LeaderRecoveryState.RECOVERED,
                change.absentLogs());
    }

    private static InSyncAnswer answer(Outcome outcome) {
        return switch (outcome) {
            case Altered altered ->
                new InSyncAnswer.Applied(altered.leaderEpoch(), altered.partitionEpoch(), altered.isr());
            case Refused refused -> new InSyncAnswer.Refused(refused.error());
        };
    }
}
