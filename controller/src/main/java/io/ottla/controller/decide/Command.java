package io.ottla.controller.decide;

import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.budget.Sender;
import java.util.Optional;

/**
 * A request to the controller. Any thread may submit one through {@link io.ottla.controller.Controller#submit}; the
 * controller's thread then calls {@link #decide}.
 *
 * @param <R> the type of the reply
 */
public interface Command<R> {

    /** Returns the records to write and the reply, or an error. Must not change the controller's state. */
    Decision<R> decide(DecisionInput input);

    /** True if the decision would visit no partitions. The command then overtakes others while the controller is busy. */
    default boolean isLight(DecisionInput input) {
        return false;
    }

    /** True if the reply waits for the elections for which the decision has asked leaders to hand over. */
    default boolean awaitsHandOvers() {
        return false;
    }

    /** Corrects the reply after these hand-overs, since an election may have had another result than the planned one. */
    default R afterHandOvers(R reply, TopicsImage topics) {
        return reply;
    }

    /** The client that is charged for the metadata that this command adds; empty for a node's own commands. */
    default Optional<Sender.Source> sentBy() {
        return Optional.empty();
    }

    /** The name for log lines. */
    default String name() {
        return getClass().getSimpleName();
    }
}
