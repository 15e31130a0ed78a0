package io.ottla.broker.data.append;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides the {@link ConditionalAppend}s of one partition. Owned by its shard.
 *
 * <p>A writer near the leader, or one with quick decisions, would win each race. So a writer that has lost several may
 * claim a turn. The others are refused until it has appended, or until its time is over.
 */
public final class AppendTurns {
    static final int CLAIM_MAX_MS = 5_000;
    private static final int CLAIMS_MAX = 1_000;

    /** The length of each writer's turn, in the order of the claims. */
    private final Map<Integer, Integer> claims = new LinkedHashMap<>();

    private long turnBeganMs;

    /** True if the batch may be appended now. */
    public boolean admits(ConditionalAppend append, long endOffset, long steadyMs) {
        if (!claims.isEmpty() && steadyMs - turnBeganMs > claims.get(firstWriter())) {
            endTurn(steadyMs);
        }
        if (claims.isEmpty()) {
            turnBeganMs = steadyMs;
        }
        if (append.endOffset() == endOffset && (claims.isEmpty() || firstWriter() == append.writerId())) {
            claims.remove(append.writerId());
            turnBeganMs = steadyMs;
            return true;
        }
        if (append.claimMs() > 0 && claims.size() < CLAIMS_MAX) {
            claims.putIfAbsent(append.writerId(), Math.min(append.claimMs(), CLAIM_MAX_MS));
        }
        return false;
    }

    private int firstWriter() {
        return claims.keySet().iterator().next();
    }

    private void endTurn(long steadyMs) {
        claims.remove(firstWriter());
        turnBeganMs = steadyMs;
    }
}
