package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;

/** Learns of each answer to a request. Called on any thread, so it must not block. */
public interface RequestProbe {
    RequestProbe NONE = new RequestProbe() {};

    /** @param request its records may be released already */
    default void answered(ApiKey api, short version, ApiMessage request, long durationUs) {}

    /** Called for each error code in a response, also for the one that means success. */
    default void error(ApiKey api, short code) {}
}
