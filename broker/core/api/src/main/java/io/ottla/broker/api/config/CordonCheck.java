package io.ottla.broker.api.config;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The controller's check of {@code cordoned.log.dirs} (KIP-1066). Only a broker knows the paths of its log directories.
 * So a client that speaks to a controller can lift cordons, but cannot add any.
 */
interface CordonCheck {
    String KEY = "cordoned.log.dirs";

    /** For a request that a broker handles, or has checked and forwarded. */
    CordonCheck DONE_BY_BROKER = (broker, list) -> Optional.empty();

    /** @param list the value that the request sets or appends for {@link #KEY}, such as {@code "/a,/b"} */
    Optional<ApiError> refusalOf(String broker, String list);

    /** For a request that a client has sent to the controller's listener. */
    static CordonCheck onlyLifting(Supplier<ClusterImage> image) {
        return (broker, list) -> {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
            List<String> cordoned = paths(image.get().configs().of(resource).getOrDefault(KEY, ""))
                    .toList();
            return paths(list)
                    .filter(path -> !cordoned.contains(path))
                    .findFirst()
                    .map(path -> new ApiError(
                            ErrorCode.INVALID_CONFIG,
                            "A controller can only lift cordons. To cordon " + path
                                    + ", send the request to the broker."));
        };
    }

    private static Stream<String> paths(String list) {
        return list.isBlank() ? Stream.empty() : Stream.of(list.split(",", -1)).map(String::strip);
    }
}
