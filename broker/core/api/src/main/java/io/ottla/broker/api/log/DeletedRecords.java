package io.ottla.broker.api.log;

import io.ottla.wire.api.ErrorCode;

/**
 * The outcome of a DeleteRecords request for one partition.
 *
 * @param lowWatermark the offset below which no live replica has records
 * @param requiredOffset the offset below which all records are to be deleted
 */
record DeletedRecords(ErrorCode error, long lowWatermark, long requiredOffset) {
    private static final long NONE = -1;

    static DeletedRecords failed(ErrorCode error) {
        return new DeletedRecords(error, NONE, NONE);
    }

    /** True if live followers still have records that the leader has deleted. */
    boolean isUnfinished() {
        return error == ErrorCode.NONE && lowWatermark < requiredOffset;
    }
}
