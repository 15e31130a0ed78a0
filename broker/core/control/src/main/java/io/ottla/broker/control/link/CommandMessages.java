package io.ottla.broker.control.link;

import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.ControllerRackField;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AllocateProducerIdsRequest;
import io.ottla.wire.message.AllocateProducerIdsResponse;
import io.ottla.wire.message.BrokerHeartbeatRequest;
import io.ottla.wire.message.BrokerHeartbeatResponse;
import io.ottla.wire.message.BrokerRegistrationRequest;
import io.ottla.wire.message.BrokerRegistrationResponse;
import io.ottla.wire.message.ControllerRegistrationRequest;
import io.ottla.wire.message.ControllerRegistrationResponse;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Turns a node's commands into requests to a controller in another process. Each response becomes a function that
 * completes the {@link CommandReply}.
 */
final class CommandMessages {
    /** Earlier versions leave out the features whose lowest level is 0. */
    private static final int FIRST_REGISTRATION_WITH_ALL_FEATURES = 4;

    private static final int FIRST_HEARTBEAT_WITH_OFFLINE_DIRS = 1;
    private static final int FIRST_HEARTBEAT_WITH_CORDONED_DIRS = 2;

    private CommandMessages() {}

    static PeerCall<Consumer<CommandReply<Long>>> registration(RegisterBroker broker, int timeoutMs) {
        return new PeerCall<>(
                ApiKey.BROKER_REGISTRATION,
                ApiKey.BROKER_REGISTRATION.versions(),
                version -> registration(broker, (short) version),
                (in, version) -> {
                    BrokerRegistrationResponse response = BrokerRegistrationResponse.read(in, version);
                    return reply -> tell(reply, response.errorCode(), response.brokerEpoch());
                },
                timeoutMs);
    }

    private static BrokerRegistrationRequest registration(RegisterBroker broker, short version) {
        List<BrokerRegistrationRequest.Feature> features = new ArrayList<>();
        broker.features().forEach((name, range) -> {
            if (range.min() > 0 || version >= FIRST_REGISTRATION_WITH_ALL_FEATURES) {
                features.add(new BrokerRegistrationRequest.Feature()
                        .name(name)
                        .minSupportedVersion(range.min())
                        .maxSupportedVersion(range.max()));
            }
        });
        return new BrokerRegistrationRequest()
                .brokerId(broker.brokerId())
                .clusterId(broker.clusterId())
                .incarnationId(broker.incarnationId())
                .listeners(broker.listeners().stream()
                        .map(listener -> new BrokerRegistrationRequest.Listener()
                                .name(listener.listener())
                                .host(listener.host())
                                .port(listener.port())
                                .securityProtocol(listener.securityProtocol()))
                        .toList())
                .features(features)
                .rack(broker.rack().orElse(null))
                .logDirs(broker.logDirs())
                .previousBrokerEpoch(broker.previousBrokerEpoch().orElse(-1));
    }

    static PeerCall<Consumer<CommandReply<BrokerHeartbeat.Reply>>> heartbeat(BrokerHeartbeat beat, int timeoutMs) {
        return new PeerCall<>(
                ApiKey.BROKER_HEARTBEAT,
                ApiKey.BROKER_HEARTBEAT.versions(),
                version -> heartbeat(beat, (short) version),
                (in, version) -> {
                    BrokerHeartbeatResponse response = BrokerHeartbeatResponse.read(in, version);
                    BrokerHeartbeat.Reply result = new BrokerHeartbeat.Reply(
                            response.isCaughtUp(), response.isFenced(), beat.wantShutDown(), response.shouldShutDown());
                    return reply -> tell(reply, response.errorCode(), result);
                },
                timeoutMs);
    }

    private static BrokerHeartbeatRequest heartbeat(BrokerHeartbeat beat, short version) {
        BrokerHeartbeatRequest request = new BrokerHeartbeatRequest()
                .brokerId(beat.brokerId())
                .brokerEpoch(beat.brokerEpoch())
                .currentMetadataOffset(beat.metadataOffset())
                .wantFence(beat.wantFence())
                .wantShutDown(beat.wantShutDown())
                .unknownTaggedFields(ReachFields.of(beat.reach()));
        if (version >= FIRST_HEARTBEAT_WITH_OFFLINE_DIRS) {
            request.offlineLogDirs(beat.offlineLogDirs());
        }
        if (version >= FIRST_HEARTBEAT_WITH_CORDONED_DIRS) {
            request.cordonedLogDirs(beat.cordonedLogDirs().orElse(null));
        }
        return request;
    }

    static PeerCall<Consumer<CommandReply<AllocateProducerIds.Block>>> producerIds(
            AllocateProducerIds command, int timeoutMs) {
        AllocateProducerIdsRequest request =
                new AllocateProducerIdsRequest().brokerId(command.brokerId()).brokerEpoch(command.brokerEpoch());
        return new PeerCall<>(
                ApiKey.ALLOCATE_PRODUCER_IDS,
                ApiKey.ALLOCATE_PRODUCER_IDS.versions(),
                version -> request,
                (in, version) -> {
                    AllocateProducerIdsResponse response = AllocateProducerIdsResponse.read(in, version);
                    AllocateProducerIds.Block block =
                            new AllocateProducerIds.Block(response.producerIdStart(), response.producerIdLen());
                    return reply -> tell(reply, response.errorCode(), block);
                },
                timeoutMs);
    }

    static PeerCall<Consumer<CommandReply<Boolean>>> controllerRegistration(
            ControllerRegistration controller, int timeoutMs) {
        List<ControllerRegistrationRequest.Feature> features = new ArrayList<>();
        controller
                .features()
                .forEach((name, range) -> features.add(new ControllerRegistrationRequest.Feature()
                        .name(name)
                        .minSupportedVersion(range.min())
                        .maxSupportedVersion(range.max())));
        ControllerRegistrationRequest request = new ControllerRegistrationRequest()
                .controllerId(controller.id())
                .incarnationId(controller.incarnationId())
                .zkMigrationReady(controller.zkMigrationReady())
                .listeners(controller.listeners().values().stream()
                        .map(listener -> new ControllerRegistrationRequest.Listener()
                                .name(listener.listener())
                                .host(listener.host())
                                .port(listener.port())
                                .securityProtocol(listener.securityProtocol()))
                        .toList())
                .features(features)
                .unknownTaggedFields(ControllerRackField.of(controller.rack()));
        return new PeerCall<>(
                ApiKey.CONTROLLER_REGISTRATION,
                ApiKey.CONTROLLER_REGISTRATION.versions(),
                version -> request,
                (in, version) -> {
                    ControllerRegistrationResponse response = ControllerRegistrationResponse.read(in, version);
                    return reply -> tell(reply, response.errorCode(), true);
                },
                timeoutMs);
    }

    static <R> void tell(CommandReply<R> reply, short errorCode, R result) {
        ErrorCode error = ErrorCode.forCode(errorCode);
        if (error == ErrorCode.NONE) {
            reply.done(result);
        } else {
            reply.refused(new ApiError(error, null));
        }
    }

    static PeerCall<Consumer<CommandReply<List<CreateTopics.Outcome>>>> newTopics(CreateTopics command, int timeoutMs) {
        CreateTopicsRequest request = new CreateTopicsRequest()
                .topics(command.topics().stream().map(CommandMessages::newTopic).toList())
                .timeoutMs(timeoutMs)
                .validateOnly(command.validateOnly());
        return new PeerCall<>(
                ApiKey.CREATE_TOPICS,
                ApiKey.CREATE_TOPICS.versions(),
                version -> request,
                (in, version) -> {
                    CreateTopicsResponse response = CreateTopicsResponse.read(in, version);
                    return reply -> tell(reply, response);
                },
                timeoutMs);
    }

    private static CreatableTopic newTopic(CreateTopics.NewTopic topic) {
        return new CreatableTopic()
                .name(topic.name())
                .numPartitions(topic.partitions())
                .replicationFactor(topic.replicationFactor())
                .assignments(topic.assignments().stream()
                        .map(each -> new CreatableReplicaAssignment()
                                .partitionIndex(each.partitionId())
                                .brokerIds(each.brokers()))
                        .toList())
                .configs(topic.configs().entrySet().stream()
                        .map(config ->
                                new CreatableTopicConfig().name(config.getKey()).value(config.getValue()))
                        .toList());
    }

    /** Completes the reply. If the controller is not active, each topic has the error NOT_CONTROLLER. */
    private static void tell(CommandReply<List<CreateTopics.Outcome>> reply, CreateTopicsResponse response) {
        List<CreateTopics.Outcome> outcomes = new ArrayList<>();
        for (CreatableTopicResult topic : response.topics()) {
            ErrorCode code = ErrorCode.forCode(topic.errorCode());
            ApiError error = new ApiError(code, topic.errorMessage());
            if (code == ErrorCode.NOT_CONTROLLER) {
                reply.refused(error);
                return;
            }
            outcomes.add(code == ErrorCode.NONE ? created(topic) : new CreateTopics.Failed(topic.name(), error));
        }
        reply.done(outcomes);
    }

    /** The configurations are left out, since the broker needs none. */
    private static CreateTopics.Created created(CreatableTopicResult topic) {
        return new CreateTopics.Created(
                topic.name(), topic.topicId(), topic.numPartitions(), topic.replicationFactor(), Map.of());
    }
}
