package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.api.ErrorCode;

/**
 * Receives the outcome of a command, on any thread. A command gets one outcome: one of the methods is called once.
 */
public interface CoordinatorReply<R> {
    void reply(R response);

    /** The command failed. After a timeout, its changes may still be committed. */
    void reject(ErrorCode error);

    /** The node has no memory for the command's changes. A response that has a field for a message gets the reason. */
    default void rejectOverBudget(String reason) {
        reject(ErrorCode.POLICY_VIOLATION);
    }

    /** A reply that ignores the outcome, for commands without a client. */
    static <R> CoordinatorReply<R> ignored() {
        return new CoordinatorReply<>() {
            @Override
            public void reply(R response) {
                // No client waits.
            }

            @Override
            public void reject(ErrorCode error) {
                // No client waits.
            }
        };
    }
}
