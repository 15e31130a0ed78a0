package io.ottla.broker.coordinator.group.part;

/**
 * The client that commits offsets, as named in its request.
 *
 * @param memberId empty if the request names no member
 * @param instanceId null for a dynamic member
 * @param generationOrEpoch negative if the request names no member
 * @param transactional whether the offsets belong to a transaction (TxnOffsetCommit)
 */
public record CommitClaim(
        String groupId,
        String memberId,
        String instanceId,
        int generationOrEpoch,
        boolean transactional,
        short apiVersion) {
    private static final int FIRST_OFFSET_COMMIT_WITH_GROUP_ID_NOT_FOUND = 9;
    private static final int FIRST_TXN_OFFSET_COMMIT_WITH_GROUP_ERRORS = 6;

    /** Tells if the client knows {@code GROUP_ID_NOT_FOUND}. Older clients get {@code ILLEGAL_GENERATION} instead. */
    public boolean knowsGroupIdNotFound() {
        return apiVersion
                >= (transactional
                        ? FIRST_TXN_OFFSET_COMMIT_WITH_GROUP_ERRORS
                        : FIRST_OFFSET_COMMIT_WITH_GROUP_ID_NOT_FOUND);
    }

    /**
     * Tells if the client knows {@code STALE_MEMBER_EPOCH}. Older versions of TxnOffsetCommit get
     * {@code ILLEGAL_GENERATION} instead.
     */
    public boolean knowsStaleMemberEpoch() {
        return !transactional || apiVersion >= FIRST_TXN_OFFSET_COMMIT_WITH_GROUP_ERRORS;
    }
}
