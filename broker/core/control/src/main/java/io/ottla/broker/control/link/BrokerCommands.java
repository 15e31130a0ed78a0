package io.ottla.broker.control.link;

import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends a broker's own commands to the active controller. Any thread may call the methods, and replies may come on any
 * thread.
 */
public interface BrokerCommands {
    void register(RegisterBroker command, CommandReply<Long> reply);

    void heartbeat(BrokerHeartbeat command, CommandReply<BrokerHeartbeat.Reply> reply);

    void allocateProducerIds(AllocateProducerIds command, CommandReply<AllocateProducerIds.Block> reply);

    void createTopics(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply);

    void alterPartition(AlterPartition command, CommandReply<List<AlterPartition.Outcome>> reply);

    void assignReplicasToDirs(AssignReplicasToDirs command, CommandReply<List<ErrorCode>> reply);

    /** Unlike the other commands, this one needs the right AlterConfigs. */
    void alterConfigs(IncrementalAlterConfigs command, CommandReply<Map<ConfigResource, Optional<ApiError>>> reply);

    /** Refused with UNSUPPORTED_VERSION, and not sent, if the active controller does not offer the request. */
    void reportLogs(ReportLogs command, CommandReply<ReportLogs.Done> reply);

    /** For a single node: sends the commands straight to its own controller. */
    static BrokerCommands to(ActiveController controller) {
        return new ToOwnController(controller);
    }

    /** Passes each command on as it is. */
    record ToOwnController(ActiveController controller) implements BrokerCommands {
        @Override
        public void register(RegisterBroker command, CommandReply<Long> reply) {
            controller.submit(command, reply);
        }

        @Override
        public void heartbeat(BrokerHeartbeat command, CommandReply<BrokerHeartbeat.Reply> reply) {
            controller.submit(command, reply);
        }

        @Override
        public void allocateProducerIds(AllocateProducerIds command, CommandReply<AllocateProducerIds.Block> reply) {
            controller.submit(command, reply);
        }

        @Override
        public void createTopics(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply) {
            new AuditedController(controller, Actor.THIS_NODE).submit(command, reply);
        }

        @Override
        public void alterPartition(AlterPartition command, CommandReply<List<AlterPartition.Outcome>> reply) {
            controller.submit(command, reply);
        }

        @Override
        public void alterConfigs(
                IncrementalAlterConfigs command, CommandReply<Map<ConfigResource, Optional<ApiError>>> reply) {
            new AuditedController(controller, Actor.THIS_NODE).submit(command, reply);
        }

        @Override
        public void reportLogs(ReportLogs command, CommandReply<ReportLogs.Done> reply) {
            controller.submit(command, reply);
        }

        @Override
        public void assignReplicasToDirs(AssignReplicasToDirs command, CommandReply<List<ErrorCode>> reply) {
            controller.submit(command, reply);
        }
    }
}
