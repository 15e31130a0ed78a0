package io.ottla.broker.api.control;

import io.ottla.broker.api.CommandHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.BrokerRegistrationRequest;
import io.ottla.wire.message.BrokerRegistrationRequest.Feature;
import io.ottla.wire.message.BrokerRegistrationResponse;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * BrokerRegistration, versions 0 to 4: registers a broker at each start. The broker is fenced at first. Offered on the
 * controllers' listener. Brokers that migrate from ZooKeeper are refused.
 */
public record BrokerRegistrationHandler(ActiveController controller)
        implements CommandHandler<BrokerRegistrationRequest, Long, BrokerRegistrationResponse> {

    @Override
    public ApiKey key() {
        return ApiKey.BROKER_REGISTRATION;
    }

    @Override
    public Permit<BrokerRegistrationRequest, BrokerRegistrationResponse> permit(
            RequestContext context, BrokerRegistrationRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public ErrorCode refusal(BrokerRegistrationRequest request) {
        if (request.isMigratingZkBroker()) {
            return ErrorCode.BROKER_ID_NOT_REGISTERED;
        }
        boolean areRangesValid = request.features().stream().allMatch(BrokerRegistrationHandler::isRange);
        return areRangesValid ? ErrorCode.NONE : ErrorCode.INVALID_REGISTRATION;
    }

    private static boolean isRange(Feature feature) {
        return feature.minSupportedVersion() >= 0 && feature.minSupportedVersion() <= feature.maxSupportedVersion();
    }

    @Override
    public RegisterBroker command(BrokerRegistrationRequest request) {
        SortedMap<String, FeatureRange> features = new TreeMap<>();
        request.features()
                .forEach(feature -> features.put(
                        feature.name(),
                        new FeatureRange(feature.minSupportedVersion(), feature.maxSupportedVersion())));
        long previousEpoch = request.previousBrokerEpoch();
        return new RegisterBroker(
                request.brokerId(),
                request.clusterId(),
                request.incarnationId(),
                request.listeners().stream()
                        .map(listener -> new ListenerEndpoint(
                                listener.name(), listener.host(), listener.port(), listener.securityProtocol()))
                        .toList(),
                features,
                Optional.ofNullable(request.rack()),
                request.logDirs(),
                previousEpoch < 0 ? OptionalLong.empty() : OptionalLong.of(previousEpoch));
    }

    @Override
    public BrokerRegistrationResponse done(Long epoch) {
        return new BrokerRegistrationResponse().brokerEpoch(epoch);
    }

    @Override
    public BrokerRegistrationResponse failed(ApiError error) {
        return new BrokerRegistrationResponse().errorCode(error.code().code());
    }
}
