package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.net.dispatch.RequestProbe;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AddPartitionsToTxnRequest;
import io.ottla.wire.message.FetchRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Kafka's {@code RequestMetrics}, over all listeners of a node. */
final class RequestBeans implements RequestProbe {
    private final Registry registry;
    private final Map<ApiKey, Kind> byApi = new EnumMap<>(ApiKey.class);
    private final Kind consumerFetches;
    private final Kind followerFetches;
    private final Kind verifications;

    /** The requests with one value of the key {@code request}. */
    private record Kind(Counts<Short> versions, Counts<ErrorCode> errors, Durations times) {
        void count(short version, long durationUs) {
            versions.add(version, 1);
            times.record(durationUs);
        }
    }

    RequestBeans(Registry registry) {
        this.registry = registry;
        for (ApiKey api : ApiKey.values()) {
            if (!api.knownVersions().isEmpty()) {
                byApi.put(api, kind(api.apiName()));
            }
        }
        consumerFetches = kind("FetchConsumer");
        followerFetches = kind("FetchFollower");
        verifications = kind("AddPartitionsToTxnVerification");
    }

    private Kind kind(String request) {
        Durations times = new Durations();
        registry.add(() -> List.of(times.bean(name("TotalTimeMs", request))));
        return new Kind(
                new Counts<>((version, sum) -> show(name("RequestsPerSec", request) + ",version=" + version, sum)),
                new Counts<>((error, sum) -> show(name("ErrorsPerSec", request) + ",error=" + error.name(), sum)),
                times);
    }

    private static String name(String metric, String request) {
        return "kafka.network:type=RequestMetrics,name=" + metric + ",request=" + request;
    }

    private void show(String name, LongSupplier sum) {
        Meter meter = new Meter("requests", sum, registry.clockNs());
        registry.add(() -> List.of(meter.bean(name)));
    }

    @Override
    public void answered(ApiKey api, short version, ApiMessage request, long durationUs) {
        (onlyVerifies(request) ? verifications : byApi.get(api)).count(version, durationUs);
        if (request instanceof FetchRequest fetch) {
            boolean isFollower =
                    Math.max(fetch.replicaId(), fetch.replicaState().replicaId()) >= 0;
            (isFollower ? followerFetches : consumerFetches).count(version, durationUs);
        }
    }

    private static boolean onlyVerifies(ApiMessage request) {
        return request instanceof AddPartitionsToTxnRequest addition
                && !addition.transactions().isEmpty()
                && addition.transactions().stream().allMatch(transaction -> transaction.verifyOnly());
    }

    @Override
    public void error(ApiKey api, short code) {
        byApi.get(api).errors().add(ErrorCode.forCode(code), 1);
    }
}
