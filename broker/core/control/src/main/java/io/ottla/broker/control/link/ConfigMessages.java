package io.ottla.broker.control.link;

import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.IncrementalAlterConfigs.Change;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Turns a node's own change of configurations into a request to a controller in another process. */
final class ConfigMessages {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private ConfigMessages() {}

    static PeerCall<Consumer<CommandReply<Map<ConfigResource, Optional<ApiError>>>>> call(
            IncrementalAlterConfigs command, int timeoutMs) {
        List<AlterConfigsResource> resources = command.changes().entrySet().stream()
                .map(changed -> resource(changed.getKey(), changed.getValue()))
                .toList();
        var request = new IncrementalAlterConfigsRequest().resources(resources).validateOnly(command.validateOnly());
        return new PeerCall<>(
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                ApiKey.INCREMENTAL_ALTER_CONFIGS.versions(),
                version -> request,
                (in, version) -> {
                    var response = IncrementalAlterConfigsResponse.read(in, version);
                    return reply -> tell(reply, response);
                },
                timeoutMs);
    }

    private static AlterConfigsResource resource(ConfigResource resource, Map<String, Change> changes) {
        return new AlterConfigsResource()
                .resourceType(resource.type().id())
                .resourceName(resource.name())
                .configs(changes.entrySet().stream()
                        .map(change -> config(change.getValue()).name(change.getKey()))
                        .toList());
    }

    private static AlterableConfig config(Change change) {
        AlterableConfig config = new AlterableConfig();
        return switch (change) {
            case IncrementalAlterConfigs.Set set -> config.configOperation(SET).value(set.value());
            case IncrementalAlterConfigs.Delete delete ->
                config.configOperation(DELETE).value(null);
            case IncrementalAlterConfigs.Append append ->
                config.configOperation(APPEND).value(append.values());
            case IncrementalAlterConfigs.Subtract subtract ->
                config.configOperation(SUBTRACT).value(subtract.values());
        };
    }

    /** Completes the reply. If the controller is not active, each resource has the error NOT_CONTROLLER. */
    private static void tell(
            CommandReply<Map<ConfigResource, Optional<ApiError>>> reply, IncrementalAlterConfigsResponse response) {
        Map<ConfigResource, Optional<ApiError>> outcomes = new LinkedHashMap<>();
        for (var one : response.responses()) {
            ApiError error = new ApiError(ErrorCode.forCode(one.errorCode()), one.errorMessage());
            if (error.code() == ErrorCode.NOT_CONTROLLER) {
                reply.refused(error);
                return;
            }
            outcomes.put(
                    new ConfigResource(ConfigResource.Type.of(one.resourceType()), one.resourceName()),
                    error.code() == ErrorCode.NONE ? Optional.empty() : Optional.of(error));
        }
        reply.done(outcomes);
    }
}
