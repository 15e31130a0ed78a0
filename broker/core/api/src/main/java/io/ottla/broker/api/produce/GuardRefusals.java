package io.ottla.broker.api.produce;

import io.ottla.broker.coordinator.guard.ClientProtocol;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * Makes the reply to a producer when {@code TransactionGuards} has refused a transactional batch. If the coordinator
 * could not check the transaction, the error makes the client send the batch again.
 */
final class GuardRefusals {
    private GuardRefusals() {}

    static AppendReply reply(ErrorCode error, ClientProtocol protocol) {
        return switch (error) {
            case INVALID_TXN_STATE -> withMessage(error, "Partition was not added to the transaction");
            // OPERATION_NOT_ATTEMPTED: the coordinator does not know one of the partitions yet, and so checked none.
            case NETWORK_EXCEPTION,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    OPERATION_NOT_ATTEMPTED -> tryAgain(error);
            // Older clients do not expect this error in a response to Produce.
            case CONCURRENT_TRANSACTIONS ->
                protocol == ClientProtocol.ADDS_IMPLICITLY ? AppendReply.refused(error) : tryAgain(error);
            default -> AppendReply.refused(error);
        };
    }

    private static AppendReply tryAgain(ErrorCode error) {
        return withMessage(
                ErrorCode.NOT_ENOUGH_REPLICAS,
                "Unable to verify the partition has been added to the transaction. Underlying error: " + error);
    }

    private static AppendReply withMessage(ErrorCode error, String message) {
        return new AppendReply.Refused(error, AppendReply.NONE, message, List.of());
    }
}
