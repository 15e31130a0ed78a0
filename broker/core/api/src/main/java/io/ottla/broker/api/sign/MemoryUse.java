package io.ottla.broker.api.sign;

import io.ottla.storage.budget.Holding;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.Optional;

/**
 * What fills a broker's budget for state. In the detail of a sign, blanks part the largest kind, its bytes, and the
 * kind, the bytes and the holder of the largest holding.
 *
 * @param kind the largest kind
 * @param holding empty if no client is known to hold much
 */
public record MemoryUse(StateKind kind, long bytes, Optional<Holding> holding) {
    private static final int WORDS = 5;

    static MemoryUse of(StateBudget budget) {
        StateKind largest = budget.largestKind();
        return new MemoryUse(largest, budget.usedBytes(largest), budget.largestHolding());
    }

    String toDetail() {
        return kind.name() + " " + bytes
                + holding.map(most -> " " + most.kind().name() + " " + most.bytes() + " " + most.holder())
                        .orElse("");
    }

    /** Returns empty for the sign of an earlier release, which has no detail, and for a kind of a later one. */
    public static Optional<MemoryUse> in(Sign sign) {
        String[] words = sign.detail().split(" ", WORDS);
        if (words.length < 2) {
            return Optional.empty();
        }
        try {
            Optional<Holding> holding = words.length < WORDS
                    ? Optional.empty()
                    : Optional.of(new Holding(StateKind.valueOf(words[2]), words[4], Long.parseLong(words[3])));
            return Optional.of(new MemoryUse(StateKind.valueOf(words[0]), Long.parseLong(words[1]), holding));
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }
}
