package io.ottla.broker.testing.call;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.EnumSet;
import java.util.Set;

/** An attempt has met an obstacle that may pass, such as a partition without a leader. The message names it. */
public final class NotYetException extends Exception {
    private static final long serialVersionUID = 1L;

    public NotYetException(String obstacle) {
        super(obstacle, null, false, false);
    }

    public static void unless(boolean isReady, String obstacle) throws NotYetException {
        if (!isReady) {
            throw new NotYetException(obstacle);
        }
    }

    /** Throws if a response has any error but the harmless ones. */
    public static void ifRefused(ApiMessage response, ErrorCode... harmless) throws NotYetException {
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        response.reportErrors(code -> errors.add(ErrorCode.forCode(code)));
        errors.removeAll(EnumSet.of(ErrorCode.NONE, harmless));
        unless(errors.isEmpty(), ApiKey.find(response.apiKey()).apiName() + " gets a response with " + errors);
    }
}
