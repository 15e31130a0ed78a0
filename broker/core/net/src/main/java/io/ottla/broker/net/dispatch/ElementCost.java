package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.WireReader;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * The heap that each element of a list in a request takes. {@link RequestHeap} limits the sum for all requests. An
 * element takes heap for itself, for the commands made from it, and for its part of the response. The numbers were
 * measured and include garbage. {@code RequestCostTest} compares them with what the broker allocates.
 */
public final class ElementCost {
    /** Enough for the elements of most lists. */
    private static final int USUAL_BYTES = 1_300;

    /** Lists whose elements take more, or far less. */
    private static final Map<ApiKey, Map<String, Integer>> OTHERS = new EnumMap<>(Map.ofEntries(
            Map.entry(ApiKey.PRODUCE, Map.of("topicData", 550)),
            Map.entry(ApiKey.FETCH, Map.of("topics", 250, "forgottenTopicsData", 250)),
            Map.entry(ApiKey.LIST_OFFSETS, Map.of("topics", 450)),
            Map.entry(ApiKey.OFFSET_COMMIT, Map.of("topics", 500, "partitions", 800)),
            Map.entry(ApiKey.OFFSET_FETCH, Map.of("groups", 1_600, "topics", 500, "partitionIndexes", 150)),
            Map.entry(ApiKey.CREATE_TOPICS, Map.of("topics", 17_000)),
            Map.entry(ApiKey.ALTER_CONFIGS, Map.of("resources", 9_000)),
            Map.entry(ApiKey.INCREMENTAL_ALTER_CONFIGS, Map.of("resources", 9_000)),
            Map.entry(ApiKey.SHARE_FETCH, Map.of("acknowledgeTypes", 100)),
            Map.entry(ApiKey.SHARE_ACKNOWLEDGE, Map.of("acknowledgeTypes", 100)),
            Map.entry(ApiKey.SHARE_GROUP_DESCRIBE, Map.of("groupIds", 2_000)),
            Map.entry(ApiKey.INITIALIZE_SHARE_GROUP_STATE, Map.of("partitions", 2_500)),
            Map.entry(ApiKey.READ_SHARE_GROUP_STATE, Map.of("partitions", 2_500)),
            Map.entry(ApiKey.WRITE_SHARE_GROUP_STATE, Map.of("partitions", 3_000)),
            Map.entry(ApiKey.DELETE_SHARE_GROUP_STATE, Map.of("partitions", 2_500)),
            Map.entry(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, Map.of("partitions", 2_500)),
            Map.entry(ApiKey.ALTER_REPLICA_LOG_DIRS, Map.of("partitions", 3_000))));

    /** Enough for most elements that are only read, and answered with an error. */
    private static final int REFUSED_BYTES = 500;

    /** The APIs whose refusals take more than that. */
    private static final Set<ApiKey> COSTLY_REFUSALS = Set.of(
            ApiKey.WRITE_TXN_MARKERS, ApiKey.ELECT_LEADERS, ApiKey.ALTER_CLIENT_QUOTAS, ApiKey.WRITE_SHARE_GROUP_STATE);

    private ElementCost() {}

    /** Returns a function from the name of a list to the cost of one of its elements, in bytes. */
    public static WireReader.ElementCost of(ApiKey api) {
        Map<String, Integer> others = OTHERS.getOrDefault(api, Map.of());
        return list -> others.getOrDefault(list, USUAL_BYTES);
    }

    /** Like {@link #of}, for a request that is refused as a whole. */
    public static WireReader.ElementCost ofRefused(ApiKey api) {
        WireReader.ElementCost handled = of(api);
        int bytesMax = COSTLY_REFUSALS.contains(api) ? 2 * REFUSED_BYTES : REFUSED_BYTES;
        return list -> Math.min(bytesMax, handled.of(list));
    }
}
