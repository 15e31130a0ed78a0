package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.PeerCall;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;

/** Builds the ApiVersions request that asks a node which levels of {@code kraft.version} it supports. */
final class KRaftVersionsCall {
    /** The levels of a node that does not know the feature. */
    private static final VersionRange STATIC_VOTERS_ONLY = new VersionRange(0, 0);

    private KRaftVersionsCall() {}

    static PeerCall<VersionRange> of(int timeoutMs) {
        return new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1"),
                (in, version) -> levels(ApiVersionsResponse.read(in, version)),
                timeoutMs);
    }

    private static VersionRange levels(ApiVersionsResponse response) {
        return response.supportedFeatures().stream()
                .filter(feature -> feature.name().equals("kraft.version"))
                .findFirst()
                .map(feature -> new VersionRange(feature.minVersion(), feature.maxVersion()))
                .orElse(STATIC_VOTERS_ONLY);
    }
}
