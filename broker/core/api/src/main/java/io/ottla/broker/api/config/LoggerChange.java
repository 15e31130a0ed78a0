package io.ottla.broker.api.config;

import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.security.audit.Actor;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the levels of this node's loggers (KIP-412). If one of the changes is wrong, none is made. */
record LoggerChange(ConfigOfThisBroker config, LogLevels levels) {

    private static final Logger LOG = LoggerFactory.getLogger(LoggerChange.class);
    private static final List<String> VALID_LEVELS = List.of("DEBUG", "ERROR", "FATAL", "INFO", "TRACE", "WARN");

    /** Makes the changes, or only checks them. Returns the error; empty when there is none. */
    Optional<ApiError> apply(Actor actor, AlterConfigsResource resource, boolean validateOnly) {
        Optional<ApiError> refusal = refusalOf(resource);
        if (refusal.isEmpty() && !validateOnly) {
            for (AlterableConfig entry : resource.configs()) {
                // The line comes first, since the change may turn the audit log off.
                audit(actor, resource.resourceName(), entry);
                change(entry);
            }
        }
        return refusal;
    }

    private Optional<ApiError> refusalOf(AlterConfigsResource resource) {
        Optional<ApiError> refusal = config.refusalOfId(
                resource.resourceName(),
                "Node id must be an integer, but it is: ",
                "Unexpected node id. Expected " + config.nodeId() + ", but received ");
        if (refusal.isPresent()) {
            return refusal;
        }
        return resource.configs().stream()
                .flatMap(entry -> refusalOf(entry).stream())
                .findFirst();
    }

    private Optional<ApiError> refusalOf(AlterableConfig entry) {
        Operation operation = Operation.of(entry.configOperation()).orElse(null);
        return switch (operation) {
            case null ->
                invalidRequest("Unknown operation type " + entry.configOperation()
                        + " is not allowed for the BROKER_LOGGER resource");
            case APPEND, SUBTRACT ->
                invalidRequest(operation + " operation is not allowed for the BROKER_LOGGER resource");
            case SET, DELETE -> refusalOf(entry, operation);
        };
    }

    private Optional<ApiError> refusalOf(AlterableConfig entry, Operation operation) {
        String logger = entry.name();
        if (!levels.levels().containsKey(logger)) {
            return invalidConfig("Logger " + logger + " does not exist!");
        }
        if (operation == Operation.SET && !VALID_LEVELS.contains(entry.value())) {
            return invalidConfig("Cannot set the log level of " + logger + " to " + entry.value()
                    + " as it is not a supported log level. Valid log levels are "
                    + String.join(", ", VALID_LEVELS));
        }
        if (operation == Operation.DELETE && logger.equals(LogLevels.ROOT)) {
            return invalidRequest("Removing the log level of the root logger is not allowed");
        }
        return Optional.empty();
    }

    private void audit(Actor actor, String node, AlterableConfig entry) {
        String from = levels.levels().get(entry.name());
        String to = Operation.of(entry.configOperation()).orElseThrow() == Operation.SET ? entry.value() : null;
        if (!from.equals(to)) {
            actor.changedSetting(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, node), entry.name(), from, to)
                    .write();
        }
    }

    private void change(AlterableConfig entry) {
        if (Operation.of(entry.configOperation()).orElseThrow() == Operation.SET) {
            levels.set(entry.name(), entry.value());
            LOG.warn("Set the level of logger {} to {}", entry.name(), entry.value());
        } else {
            levels.unset(entry.name());
            LOG.warn("Removed the level of logger {}, which now has that of its parent", entry.name());
        }
    }

    private static Optional<ApiError> invalidRequest(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, message));
    }

    private static Optional<ApiError> invalidConfig(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_CONFIG, message));
    }
}
