package io.ottla.broker.status.traffic;

import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.text.json.JsonObject;

/** The fields of rates in the JSON of {@code ottla hot} and the console. */
public final class TrafficJson {
    private TrafficJson() {}

    public static JsonObject of(TrafficAmount rates) {
        return new JsonObject()
                .put("receivedBytesPerS", rates.receivedBytes())
                .put("sentBytesPerS", rates.sentBytes())
                .put("requestsPerS", rates.requests())
                .put("throttledMsPerS", rates.throttledMs());
    }
}
