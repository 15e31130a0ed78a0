package io.ottla.broker.data.share;

import io.ottla.controller.decide.ApiError;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Records;
import io.ottla.wire.message.ShareFetchResponse;
import java.util.List;

/**
 * What a fetch has got from one partition. It keeps a file open until the records are sent or released.
 *
 * @param records whole batches. Only their {@code acquired} records are the member's
 */
public record Delivery(
        ShareTarget target, ApiError error, Records records, List<ShareFetchResponse.AcquiredRecords> acquired) {
    static Delivery nothing(ShareTarget target) {
        return failed(target, ShareErrors.NONE);
    }

    static Delivery failed(ShareTarget target, ErrorCode error) {
        return failed(target, ShareErrors.of(error));
    }

    static Delivery failed(ShareTarget target, ApiError error) {
        return new Delivery(target, error, BufferRecords.EMPTY, List.of());
    }

    /** True if there are records, or an error. */
    public boolean isNews() {
        return !acquired.isEmpty() || error.code() != ErrorCode.NONE;
    }

    public int sizeInBytes() {
        return records.sizeInBytes();
    }

    void release() {
        if (records instanceof LogSlice slice) {
            slice.release();
        }
    }
}
