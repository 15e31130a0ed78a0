package io.ottla.controller.decide;

import io.ottla.wire.api.ErrorCode;

/**
 * A command that creates or deletes partitions, and so counts towards {@code controller_mutation_rate} (KIP-599).
 *
 * @param <R> the type of the reply
 */
public interface Mutation<R> extends Command<R> {
    ApiError THROTTLED = new ApiError(ErrorCode.THROTTLING_QUOTA_EXCEEDED, "The throttling quota has been exceeded.");

    /** The quota of the client that sent the command. */
    @FunctionalInterface
    interface Allowance {
        /** Charges the partitions of one topic. Returns false if the topic must stay as it is. */
        boolean take(int partitions);
    }

    /** Asks {@code allowance} for each topic that has passed its checks. */
    Decision<R> decide(DecisionInput input, Allowance allowance);

    @Override
    default Decision<R> decide(DecisionInput input) {
        return decide(input, partitions -> true);
    }
}
