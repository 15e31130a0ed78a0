package io.ottla.broker.control.link;

import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AddRaftVoterRequest;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest;
import io.ottla.wire.message.CreatePartitionsRequest;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.UpdateFeaturesRequest;

/**
 * The timeout of a request that this node forwards to the active controller. A request without a timeout field gets
 * {@link #LONGEST_MS}.
 */
final class RequestTimeout {
    /** The limit for all requests, as in Kafka. */
    static final int LONGEST_MS = 60_000;

    private RequestTimeout() {}

    static int ofMs(ApiMessage request) {
        int askedMs = switch (request) {
            case CreateTopicsRequest create -> create.timeoutMs();
            case DeleteTopicsRequest delete -> delete.timeoutMs();
            case CreatePartitionsRequest create -> create.timeoutMs();
            case ElectLeadersRequest elect -> elect.timeoutMs();
            case AlterPartitionReassignmentsRequest alter -> alter.timeoutMs();
            case ListPartitionReassignmentsRequest list -> list.timeoutMs();
            case UpdateFeaturesRequest update -> update.timeoutMs();
            case AddRaftVoterRequest add -> add.timeoutMs();
            default -> LONGEST_MS;
        };
        // The controller decides what a timeout of 0 or less means: some APIs refuse it, and others ignore it.
        return askedMs <= 0 ? LONGEST_MS : Math.min(askedMs, LONGEST_MS);
    }
}
