package io.ottla.broker.api.discovery;

import io.ottla.broker.api.discovery.Features.Levels;
import io.ottla.broker.control.clock.ClockField;
import io.ottla.broker.control.quorum.ProcessField;
import io.ottla.broker.control.reach.PaddingField;
import io.ottla.broker.net.ClientSoftware;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.ApiVersionsResponse.ApiVersion;
import io.ottla.wire.message.ApiVersionsResponse.FinalizedFeatureKey;
import io.ottla.wire.message.ApiVersionsResponse.SupportedFeatureKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * ApiVersions, versions 0 to 5: lists the APIs that this node offers, with their versions. For an API that the active
 * controller handles, a broker lists only the versions that both of them support.
 *
 * <p>Produce is listed from version 0 on, as in Kafka. Its handler begins with version 3. If version 0 is
 * missing, librdkafka cannot send compressed records (KAFKA-18659).
 *
 * <p>A client that expects another cluster or node than this one is told to look for its brokers again (KIP-1242). This
 * broker may have taken over the address of the one that the client knew.
 *
 * <p>The name and version of the client's software are checked, and kept as {@link ClientSoftware}. Other
 * brokers ask for this node's time, in a {@link ClockField}, and try the network with a {@link PaddingField}.
 */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest, ApiVersionsResponse> {
    private static final int FIRST_VERSION_WITH_CLIENT_SOFTWARE = 3;

    /** Older clients fail on a feature whose lowest level is 0 (KAFKA-17011). */
    private static final int FIRST_VERSION_WITH_FEATURES_FROM_0 = 4;

    private static final int FIRST_VERSION_WITH_NODE = 5;
    private static final int ANY_NODE = -1;

    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private final Node node;
    private final Supplier<Features> features;
    private final Optional<Offer> offer;
    private final List<ApiVersion> apis;

    /**
     * This broker, and the cluster that it belongs to.
     *
     * @param process see {@link ProcessField}; empty except on a controller listener
     * @param isAfterStop see {@link ClockField}
     */
    public record Node(String clusterId, int id, OptionalLong process, BooleanSupplier isAfterStop) {
        public Node(String clusterId, int id) {
            this(clusterId, id, OptionalLong.empty(), () -> false);
        }
    }

    /** The versions that can be used now. Any thread may ask. */
    @FunctionalInterface
    public interface Offer {
        /**
         * Returns the versions of {@code own} that can be used now, perhaps none.
         *
         * @param own the versions of the API's handler
         */
        VersionRange of(ApiKey key, VersionRange own);
    }

    /** @param others the handlers of all other APIs that are offered */
    public ApiVersionsHandler(Collection<? extends ApiHandler<?, ?>> others, Node node, Supplier<Features> features) {
        this(others, node, features, Optional.empty());
    }

    /** @param offer is asked again for each request; empty if all versions can always be used */
    public ApiVersionsHandler(
            Collection<? extends ApiHandler<?, ?>> others,
            Node node,
            Supplier<Features> features,
            Optional<Offer> offer) {
        this.node = node;
        this.features = features;
        this.offer = offer;
        this.apis = new ArrayList<>();
        others.forEach(handler -> apis.add(advertised(handler.key(), handler.versions())));
        apis.add(advertised(key(), versions()));
        apis.sort((one, other) -> Short.compare(one.apiKey(), other.apiKey()));
    }

    @Override
    public ApiKey key() {
        return ApiKey.API_VERSIONS;
    }

    @Override
    public Permit<ApiVersionsRequest, ApiVersionsResponse> permit(RequestContext context, ApiVersionsRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequest request, Responder<ApiVersionsResponse> responder) {
        ErrorCode error = error(context.apiVersion(), request);
        if (error == ErrorCode.REBOOTSTRAP_REQUIRED) {
            // Kafka's Java client 4.4 then closes its connections, but forgets the one to its group's coordinator.
            // That one would stay open and unusable, and the group would stand still for minutes.
            responder.dismissClient();
        }
        if (error == ErrorCode.NONE && context.apiVersion() >= FIRST_VERSION_WITH_CLIENT_SOFTWARE) {
            context.connection()
                    .attachments()
                    .setSoftware(new ClientSoftware(request.clientSoftwareName(), request.clientSoftwareVersion()));
        }
        responder.send(
                error == ErrorCode.NONE
                        ? answer(context.apiVersion(), features.get())
                                .unknownTaggedFields(ownFields(request.unknownTaggedFields(), context.receivedAtMs()))
                        : new ApiVersionsResponse().errorCode(error.code()));
    }

    @Override
    public Optional<ApiVersionsResponse> failure(RequestContext context, ApiVersionsRequest request, ErrorCode error) {
        return Optional.of(new ApiVersionsResponse().errorCode(error.code()));
    }

    @Override
    public Optional<ApiVersionsResponse> answerToUnknownVersion() {
        return Optional.of(new ApiVersionsResponse()
                .errorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .apiKeys(List.of(advertised(key(), versions()))));
    }

    private List<RawTaggedField> ownFields(List<RawTaggedField> request, long nowMs) {
        List<RawTaggedField> fields =
                ClockField.answerTo(request, nowMs, node.isAfterStop().getAsBoolean());
        if (node.process().isPresent()) {
            fields = ProcessField.answer(request, node.process().getAsLong(), fields);
        }
        return PaddingField.answer(request, fields);
    }

    private ApiVersionsResponse answer(int version, Features now) {
        List<SupportedFeatureKey> supported = new ArrayList<>();
        now.supported().forEach((name, levels) -> {
            if (levels.min() > 0 || version >= FIRST_VERSION_WITH_FEATURES_FROM_0) {
                supported.add(supportedFeature(name, levels));
            }
        });
        List<FinalizedFeatureKey> finalised = new ArrayList<>();
        now.finalised()
                .forEach((name, level) -> finalised.add(new FinalizedFeatureKey()
                        .name(name)
                        .minVersionLevel(level)
                        .maxVersionLevel(level)));
        return new ApiVersionsResponse()
                .apiKeys(offered())
                .supportedFeatures(supported)
                .finalizedFeatures(finalised)
                .finalizedFeaturesEpoch(now.epoch());
    }

    private List<ApiVersion> offered() {
        if (offer.isEmpty()) {
            return apis;
        }
        List<ApiVersion> offered = new ArrayList<>();
        for (ApiVersion api : apis) {
            ApiKey key = ApiKey.find(api.apiKey());
            VersionRange versions = offer.get().of(key, VersionRange.of(api.minVersion(), api.maxVersion()));
            if (!versions.isEmpty()) {
                offered.add(advertised(key, versions));
            }
        }
        return offered;
    }

    private ErrorCode error(int version, ApiVersionsRequest request) {
        if (version >= FIRST_VERSION_WITH_CLIENT_SOFTWARE && !namesItsSoftware(request)) {
            return ErrorCode.INVALID_REQUEST;
        }
        return version >= FIRST_VERSION_WITH_NODE ? errorOfNode(request) : ErrorCode.NONE;
    }

    private static boolean namesItsSoftware(ApiVersionsRequest request) {
        return SOFTWARE.matcher(request.clientSoftwareName()).matches()
                && SOFTWARE.matcher(request.clientSoftwareVersion()).matches();
    }

    /** Checks which broker the request expects. A request must name both the cluster and the node, or neither. */
    private ErrorCode errorOfNode(ApiVersionsRequest request) {
        boolean anyCluster = request.clusterId() == null;
        if (anyCluster != (request.nodeId() == ANY_NODE)) {
            return ErrorCode.INVALID_REQUEST;
        }
        return anyCluster || (node.clusterId().equals(request.clusterId()) && node.id() == request.nodeId())
                ? ErrorCode.NONE
                : ErrorCode.REBOOTSTRAP_REQUIRED;
    }

    private static SupportedFeatureKey supportedFeature(String name, Levels levels) {
        return new SupportedFeatureKey().name(name).minVersion(levels.min()).maxVersion(levels.max());
    }

    private static ApiVersion advertised(ApiKey key, VersionRange versions) {
        int lowest = key == ApiKey.PRODUCE ? 0 : versions.lowest();
        return new ApiVersion().apiKey(key.id()).minVersion((short) lowest).maxVersion((short) versions.highest());
    }
}
