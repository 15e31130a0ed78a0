package io.ottla.broker.api.config;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;

/** A resource in a request that changes or describes configurations. Its type may be unknown. */
record AlteredResource(byte type, String name) {

    ConfigResource resource() {
        return new ConfigResource(ConfigResource.Type.of(type), name);
    }

    /**
     * Returns the error if a client may not change or see the configuration of a resource, and otherwise {@link
     * ErrorCode#NONE}. Allows a resource of an unknown type, because the request's handler refuses it later.
     */
    static ErrorCode refusal(Access access, Operation operation, AlteredResource asked) {
        return switch (asked.resource().type()) {
            case TOPIC ->
                access.may(operation, ResourceKind.TOPIC, asked.name())
                        ? ErrorCode.NONE
                        : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            case GROUP ->
                access.may(operation, ResourceKind.GROUP, asked.name())
                        ? ErrorCode.NONE
                        : ErrorCode.GROUP_AUTHORIZATION_FAILED;
            case BROKER, BROKER_LOGGER, CLIENT_METRICS ->
                access.may(operation) ? ErrorCode.NONE : ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
            case UNKNOWN -> ErrorCode.NONE;
        };
    }

    /**
     * The error in the keys that a request changes; empty when there is none.
     *
     * @param withoutValue the keys that need a value but have none
     */
    static Optional<ApiError> refusalOfKeys(List<String> keys, List<String> withoutValue) {
        if (keys.stream().distinct().count() != keys.size()) {
            return invalid("Error due to duplicate config keys");
        }
        return withoutValue.isEmpty()
                ? Optional.empty()
                : invalid("Null value not supported for : " + String.join(", ", withoutValue));
    }

    Optional<ApiError> refusalOfRepetition() {
        return invalid("Each resource must appear at most once.");
    }

    Optional<ApiError> refusalOfType() {
        return invalid("Unknown resource type " + type);
    }

    /** The result that a controller has sent for a resource: an error, or empty. */
    static Optional<ApiError> result(short errorCode, String errorMessage) {
        ErrorCode code = ErrorCode.forCode(errorCode);
        return code == ErrorCode.NONE ? Optional.empty() : Optional.of(new ApiError(code, errorMessage));
    }

    static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, message));
    }
}
