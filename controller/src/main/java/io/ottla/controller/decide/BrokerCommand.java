package io.ottla.controller.decide;

import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import java.util.List;

/**
 * A command that may take a broker out of all its partitions. If these are many, the controller first changes them in
 * {@link Step}s, and serves others in between. The command itself follows, and changes whatever is left. So its result
 * does not depend on the steps, and neither on what other commands have done meanwhile.
 *
 * <p>Another controller may take over after any step, also one of Kafka. It elects leaders only when it fences or
 * unfences a broker. So a partition loses its last leader together with the fence, and gets it back together with the
 * unfence. Steps change neither, unless the broker is already shutting down or fenced.
 *
 * @param <R> the type of the reply
 */
public interface BrokerCommand<R> extends Command<R> {
    int brokerId();

    /**
     * Returns the records for these partitions of the broker. The records must be safe even if the command itself
     * never follows, as when the controller fails.
     */
    List<VersionedRecord> decideAhead(List<TopicPartition> partitions, DecisionInput input);

    /** Decides a part of {@code command}. The reply is always true. */
    record Step(BrokerCommand<?> command, List<TopicPartition> partitions) implements Command<Boolean> {
        @Override
        public Decision<Boolean> decide(DecisionInput input) {
            return Decision.of(command.decideAhead(partitions, input), true);
        }
    }
}
