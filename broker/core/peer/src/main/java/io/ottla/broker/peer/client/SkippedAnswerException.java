package io.ottla.broker.peer.client;

import io.ottla.wire.api.ApiKey;
import java.io.IOException;

/** An answer was too large to keep, and only its size is known. The connection can still be used. */
public final class SkippedAnswerException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int sizeBytes;

    SkippedAnswerException(ApiKey api, int sizeBytes) {
        super("the response to " + api.apiName() + " has " + sizeBytes + " bytes, which is too much for this heap");
        this.sizeBytes = sizeBytes;
    }

    public int sizeBytes() {
        return sizeBytes;
    }
}
