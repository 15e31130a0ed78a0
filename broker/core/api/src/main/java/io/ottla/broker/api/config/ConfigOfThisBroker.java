package io.ottla.broker.api.config;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.DynamicBrokerCheck;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The present configuration of this broker. Also checks changes of the configuration, because the controller does not
 * know this broker's configuration file.
 *
 * @param file the configuration at the start, without dynamic values
 * @param furtherCheck returns the reason why the broker cannot use a changed configuration; empty if it can
 */
public record ConfigOfThisBroker(
        int nodeId,
        BrokerConfigs file,
        Supplier<ClusterImage> image,
        Function<BrokerConfigs, Optional<String>> furtherCheck) {

    public ConfigOfThisBroker(int nodeId, BrokerConfigs file, Supplier<ClusterImage> image) {
        this(nodeId, file, image, changed -> Optional.empty());
    }

    public BrokerConfigs now() {
        return file.at(image.get(), nodeId);
    }

    /** The dynamic values of this broker, or of all brokers if {@code resourceName} is empty. */
    public Map<String, String> dynamic(String resourceName) {
        return resourceName.isEmpty() ? now().dynamicOfAll() : now().dynamicOfThis();
    }

    /**
     * Returns an error unless the change is for this broker or for all.
     *
     * @param resourceName the id of a broker, or empty for all
     */
    public Optional<ApiError> refusalOfName(String resourceName) {
        return resourceName.isEmpty()
                ? Optional.empty()
                : refusalOfId(
                        resourceName,
                        "Node id must be an integer, but it is: ",
                        "Unexpected broker id, expected " + nodeId + ", but received ");
    }

    /**
     * Returns an error unless {@code name} is this broker's id.
     *
     * @param notAnInteger the error message if the name is not a number. The name is appended
     * @param anotherBroker the error message if the name is another broker's id. The id is appended
     */
    public Optional<ApiError> refusalOfId(String name, String notAnInteger, String anotherBroker) {
        try {
            return Integer.parseInt(name) == nodeId ? Optional.empty() : invalid(anotherBroker + name);
        } catch (NumberFormatException e) {
            return invalid(notAnInteger + name);
        }
    }

    /**
     * Returns an error if the dynamic values of this broker, or of all brokers, would be invalid after a change.
     *
     * @param resourceName the id of this broker, or empty for all brokers
     * @param after all dynamic values after the change
     */
    public Optional<ApiError> refusalOf(String resourceName, Map<String, String> after) {
        try {
            boolean ofThis = !resourceName.isEmpty();
            DynamicBrokerCheck.check(after, ofThis, now());
            return furtherCheck
                    .apply(now().proposing(after, ofThis))
                    .map(why -> new ApiError(ErrorCode.INVALID_REQUEST, why));
        } catch (InvalidConfigException e) {
            return Optional.of(new ApiError(e.error(), e.getMessage()));
        }
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, message));
    }
}
