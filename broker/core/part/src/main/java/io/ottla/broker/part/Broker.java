package io.ottla.broker.part;

import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.wire.io.ApiMessage;
import java.util.Optional;

/** What the core of a broker offers to the parts of features. */
public interface Broker {
    BrokerNetwork network();

    PartitionService partitions();

    Replication replication();

    Coordinators<GroupCommand, GroupEvent, ApiMessage> groups();

    TransactionCoordinators transactions();

    /** The coordinators of the states of share groups, which are made at their first use. */
    ShareStates shareStates();

    /** Empty until a share consumer has come. */
    Optional<SharePartitions> sharePartitions();

    /** Makes a writer to the partitions of any broker. */
    BatchSender newBatchSender();

    ClientQuotas quotas();

    Faults faults();

    /** The handlers that clients reach. Available from {@link BrokerPart#beforeJoin} on, to any thread. */
    HandlerTable handlers();

    /** Like {@link #handlers}, but these forward nothing to another controller. Makes a new table. */
    HandlerTable localHandlers();

    /** The broker's registration. Available from {@link BrokerPart#afterJoin} on. */
    Membership membership();
}
