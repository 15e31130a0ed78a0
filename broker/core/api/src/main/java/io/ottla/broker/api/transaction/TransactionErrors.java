package io.ottla.broker.api.transaction;

import io.ottla.wire.api.ErrorCode;

/** Translates errors of transaction coordinators for older clients. */
final class TransactionErrors {
    private TransactionErrors() {}

    /**
     * Returns {@code error}, or {@code INVALID_PRODUCER_EPOCH} for a client that does not know {@code PRODUCER_FENCED}.
     *
     * @param apiVersion the version of the client's request
     * @param firstWithFenced the first version of the API whose clients know {@code PRODUCER_FENCED}
     */
    static ErrorCode forClient(ErrorCode error, short apiVersion, int firstWithFenced) {
        return error == ErrorCode.PRODUCER_FENCED && apiVersion < firstWithFenced
                ? ErrorCode.INVALID_PRODUCER_EPOCH
                : error;
    }
}
