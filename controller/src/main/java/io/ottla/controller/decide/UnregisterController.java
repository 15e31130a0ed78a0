package io.ottla.controller.decide;

import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.UnregisterControllerRecord;
import java.util.List;

/**
 * Controller command: removes the registration of a controller. Its features then no longer limit those of the cluster.
 * The voters of the quorum stay as they are.
 */
public record UnregisterController(int controllerId) implements Command<UnregisterController.Done> {
    /** The registration is removed. */
    public record Done() {}

    @Override
    public Decision<Done> decide(DecisionInput input) {
        if (controllerId == input.rules().nodeId()) {
            return Decision.reject(
                    ErrorCode.INVALID_REQUEST,
                    "Controller " + controllerId
                            + " is the active controller. Remove it from the voters, and stop it first.");
        }
        if (!input.version().hasControllerUnregistration()) {
            return Decision.reject(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Controllers cannot be unregistered at metadata.version " + input.version()
                            + ". Raise it to that of Kafka 4.4 first.");
        }
        if (!input.image().nodes().controllers().containsKey(controllerId)) {
            return Decision.reject(
                    ErrorCode.CONTROLLER_ID_NOT_REGISTERED, "Controller " + controllerId + " is not registered.");
        }
        UnregisterControllerRecord record = new UnregisterControllerRecord().controllerId(controllerId);
        return Decision.atomic(List.of(new VersionedRecord(record, 0)), new Done());
    }
}
