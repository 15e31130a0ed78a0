package io.ottla.broker.schemas;

import io.ottla.storage.remote.Era;

/**
 * The ids that schemas may have although the topic lacks them. They follow from the log alone, so all nodes agree on
 * them, also after a restart.
 *
 * <p>The topic moves to a later {@link Era} when it is created again, restored, mirrored or promoted. An era has as many
 * ids as leader epochs, so the ids of one begin above those of the earlier ones.
 *
 * @param floor the ids up to this one, in each context
 * @param gap the number of ids after each context's highest
 */
record LostIds(int floor, int gap) {
    static final LostIds NONE = new LostIds(0, 0);

    /** Imported ids may lie beyond their era, and the source of a mirror has gone on from them. */
    private static final int GAP = 1_000_000;

    /**
     * @param recordEpoch the leader epoch of the last record; negative without any
     * @param startOffset each record before it may have had a new id
     */
    static LostIds of(int leaderEpoch, int recordEpoch, long startOffset) {
        int eraStart = Era.startOf(leaderEpoch);
        boolean endsWithCopy = recordEpoch >= 0 && recordEpoch < eraStart;
        return new LostIds((int) Math.min(Integer.MAX_VALUE, eraStart + startOffset), endsWithCopy ? GAP : 0);
    }
}
