package io.ottla.broker.peer;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * The first request on a connection to another node. It is an ApiVersions request. It asks which versions of each API
 * the node knows. From version 5 on, it names the expected cluster and node, and any other node refuses it (KIP-1242).
 *
 * <p>The node may be too old for the version of this request. Then it answers in version 0 (KIP-511). This answer may
 * list only the node's versions of ApiVersions. Before Kafka 2.4, it lists nothing.
 */
record Greeting(int correlation, int version) {
    static final int NEWEST = ApiKey.API_VERSIONS.versions().highest();

    /** Each broker knows this version. */
    static final int OLDEST = 0;

    private static final String SOFTWARE = "ottla";
    private static final String SOFTWARE_VERSION = "1";

    ByteBuffer frame(String clientId, PeerAddress expected) {
        RequestHeader header = new RequestHeader()
                .requestApiKey(ApiKey.API_VERSIONS.id())
                .requestApiVersion((short) version)
                .correlationId(correlation)
                .clientId(clientId);
        ApiVersionsRequest body = new ApiVersionsRequest()
                .clientSoftwareName(SOFTWARE)
                .clientSoftwareVersion(SOFTWARE_VERSION)
                .clusterId(expected.clusterId())
                .nodeId(expected.nodeId());
        int headerVersion = HeaderVersions.request(ApiKey.API_VERSIONS, version);
        return Encoder.frame(header, headerVersion, body, version, ByteBuffer::allocate)
                .bytes();
    }

    /**
     * Reads the node's versions.
     *
     * @throws MalformedMessage when {@code frame} does not answer this greeting
     */
    Versions read(ByteBuffer frame) {
        WireReader in = new WireReader(frame);
        ResponseHeader header = ResponseHeader.read(in, HeaderVersions.response(ApiKey.API_VERSIONS, version));
        if (header.correlationId() != correlation || in.remaining() < Short.BYTES) {
            throw new MalformedMessage("not a response to ApiVersions");
        }
        ErrorCode error = ErrorCode.forCode(frame.getShort(frame.position()));
        ApiVersionsResponse response =
                ApiVersionsResponse.read(in, error == ErrorCode.UNSUPPORTED_VERSION ? 0 : version);
        Map<ApiKey, VersionRange> versions = new HashMap<>();
        for (ApiVersionsResponse.ApiVersion range : response.apiKeys()) {
            ApiKey api = ApiKey.find(range.apiKey());
            if (api != null && range.minVersion() >= 0) {
                versions.put(api, VersionRange.of(range.minVersion(), range.maxVersion()));
            }
        }
        if (error == ErrorCode.NONE) {
            // A proxy may pass on a broker's newer version, and yet close the connection at that version.
            versions.computeIfPresent(
                    ApiKey.API_VERSIONS, (api, offered) -> offered.intersect(VersionRange.of(OLDEST, version)));
        }
        return new Versions(error, versions);
    }

    /** The greeting in the newest version that both nodes are known to have. */
    Greeting inKnownVersion(Versions known, int nextCorrelation) {
        VersionRange common = ApiKey.API_VERSIONS.versions().intersect(known.of(ApiKey.API_VERSIONS));
        return new Greeting(nextCorrelation, common.isEmpty() ? OLDEST : common.highest());
    }

    /** @param error {@link ErrorCode#UNSUPPORTED_VERSION} if the list is not complete */
    record Versions(ErrorCode error, Map<ApiKey, VersionRange> ranges) {
        VersionRange of(ApiKey api) {
            return ranges.getOrDefault(api, VersionRange.EMPTY);
        }
    }
}
