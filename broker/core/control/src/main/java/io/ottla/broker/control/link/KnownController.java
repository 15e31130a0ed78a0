package io.ottla.broker.control.link;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The active controller as this node knows it, and the API versions that this controller offers. {@link #now} is called
 * only on the event loop of the {@link ControllerRequests}. Any thread may call {@link #common}.
 */
final class KnownController {
    private static final int TIMEOUT_MS = 5_000;

    private final PeerCalls peers;
    private final Supplier<Optional<ActiveNode>> leader;

    /**
     * The last controller that {@link #now} found. Empty after a failed request for its versions, so that the next call
     * asks again.
     */
    private Optional<ActiveNode> asked = Optional.empty();

    /**
     * The versions of the last controller that answered. Empty until a controller has answered. Becomes empty again
     * when this node leads.
     */
    private volatile Optional<Map<ApiKey, VersionRange>> versions = Optional.empty();

    KnownController(PeerCalls peers, Supplier<Optional<ActiveNode>> leader) {
        this.peers = peers;
        this.leader = leader;
    }

    /** Returns the active controller. Asks a new controller for its versions. */
    Optional<ActiveNode> now() {
        Optional<ActiveNode> now = leader.get();
        if (now.isPresent() && !now.equals(asked)) {
            asked = now;
            askForVersions(now.get());
        }
        return now;
    }

    private void askForVersions(ActiveNode node) {
        if (node.address().isEmpty()) {
            versions = Optional.empty();
            return;
        }
        peers.call(node.address().get(), call(), outcome -> {
            if (!asked.equals(Optional.of(node))) {
                return;
            }
            if (outcome instanceof Outcome.Answered<Map<ApiKey, VersionRange>> answered) {
                versions = Optional.of(answered.response());
            } else {
                asked = Optional.empty();
            }
        });
    }

    private static PeerCall<Map<ApiKey, VersionRange>> call() {
        return new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1"),
                (in, version) -> ranges(ApiVersionsResponse.read(in, version)),
                TIMEOUT_MS);
    }

    private static Map<ApiKey, VersionRange> ranges(ApiVersionsResponse response) {
        Map<ApiKey, VersionRange> ranges = new EnumMap<>(ApiKey.class);
        for (ApiVersionsResponse.ApiVersion api : response.apiKeys()) {
            ApiKey key = ApiKey.find(api.apiKey());
            if (key != null && api.minVersion() >= 0) {
                ranges.put(key, VersionRange.of(api.minVersion(), api.maxVersion()));
            }
        }
        return ranges;
    }

    /**
     * Returns the versions of a forwarded API that this node and the active controller have in common. While the
     * controller's versions are unknown, returns all of {@code own}.
     */
    VersionRange common(ApiKey key, VersionRange own) {
        return versions.map(ranges -> own.intersect(ranges.getOrDefault(key, VersionRange.EMPTY)))
                .orElse(own);
    }
}
