package io.ottla.broker.schemas;

import io.ottla.wire.api.ErrorCode;

/** The topic cannot be read or written at the moment. A later attempt may succeed. */
final class UnavailableException extends Exception {
    UnavailableException(String cause) {
        super(cause, null, false, false);
    }

    /** Throws unless a broker has answered without an error. */
    static void ifError(int brokerId, short errorCode) throws UnavailableException {
        ErrorCode error = ErrorCode.forCode(errorCode);
        if (error != ErrorCode.NONE) {
            throw of(brokerId, error);
        }
    }

    static UnavailableException of(int brokerId, ErrorCode error) {
        String advice = error.name().endsWith("AUTHORIZATION_FAILED")
                ? "; brokers need the rights that docs/security.md lists for the schema registry"
                : "";
        return new UnavailableException("broker " + brokerId + " responds with " + error + advice);
    }
}
