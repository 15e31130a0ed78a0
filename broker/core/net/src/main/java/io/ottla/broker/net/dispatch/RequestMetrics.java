package io.ottla.broker.net.dispatch;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.Histogram;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.RequestErrors;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The metrics of one API's requests. A counter for an error is created when that error first occurs. For use by any
 * thread.
 */
final class RequestMetrics {
    private final Metrics metrics;
    private final RequestProbe probe;
    private final ApiKey key;
    private final Function<Uuid, String> topicNames;
    private final Counter requests;
    private final Counter requestBytes;
    private final Histogram timeUs;

    /** @param topicNames for the record of refusals; returns null for an unknown topic id */
    RequestMetrics(Metrics metrics, RequestProbe probe, ApiKey key, Function<Uuid, String> topicNames) {
        this.topicNames = topicNames;
        this.metrics = metrics;
        this.probe = probe;
        this.key = key;
        String api = key.apiName();
        this.requests = metrics.counter(MetricName.of("requests_total", "api", api));
        this.requestBytes = metrics.counter(MetricName.of("request_bytes_total", "api", api));
        this.timeUs = metrics.histogram(MetricName.of("request_time_us", "api", api));
    }

    void received(int bytes) {
        requests.increment();
        requestBytes.add(bytes);
    }

    void answered(short version, ApiMessage request, long durationNs) {
        long durationUs = TimeUnit.NANOSECONDS.toMicros(durationNs);
        timeUs.record(durationUs);
        probe.answered(key, version, request, durationUs);
    }

    /** Counts an error code. Returns true if the response then needs a call of {@link #refused}. */
    boolean error(short code, String clientId) {
        probe.error(key, code);
        if (code == ErrorCode.NONE.code()) {
            return false;
        }
        RequestErrors.count(metrics, key.apiName(), ErrorCode.forCode(code).name(), clientId);
        return RequestRefusals.concern(key, code);
    }

    void refused(RequestContext context, ApiMessage request, ApiMessage response) {
        RequestRefusals.note(context, request, response, topicNames);
    }
}
