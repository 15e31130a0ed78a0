package io.ottla.broker.control.link;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A command for the active controller: submitted here if this node leads the quorum, and otherwise sent to the leader.
 * Used on the event loop of {@link ControllerRequests}.
 *
 * @param <R> the result of the command
 */
final class CommandRequest<R> implements ControllerRequest {
    private final PeerCalls peers;
    private final Consumer<CommandReply<R>> submission;
    private final IntFunction<PeerCall<Consumer<CommandReply<R>>>> message;
    private final CommandReply<R> reply;

    /**
     * @param submission submits the command to the controller in this process
     * @param message builds the request to the leader, for a timeout in milliseconds. Its {@link PeerCall#reader} turns
     *     the response into a {@code Consumer}. This consumer passes the result or the error to a given reply
     */
    CommandRequest(
            PeerCalls peers,
            Consumer<CommandReply<R>> submission,
            IntFunction<PeerCall<Consumer<CommandReply<R>>>> message,
            CommandReply<R> reply) {
        this.peers = peers;
        this.submission = submission;
        this.message = message;
        this.reply = reply;
    }

    @Override
    public void send(ActiveNode to, int timeoutMs, Attempt attempt) {
        Decided decided = new Decided(to, attempt);
        if (to.address().isEmpty()) {
            submission.accept(decided);
        } else {
            peers.call(to.address().get(), message.apply(timeoutMs), outcome -> ended(outcome, decided));
        }
    }

    private void ended(Outcome<Consumer<CommandReply<R>>> outcome, Decided decided) {
        if (outcome instanceof Outcome.Answered<Consumer<CommandReply<R>>> answered) {
            answered.response().accept(decided);
        } else if (outcome instanceof Outcome.Refused<Consumer<CommandReply<R>>> refused
                && refused.refusal().cause() == Refusal.Cause.UNSUPPORTED_VERSION) {
            decided.refused(new ApiError(
                    ErrorCode.UNSUPPORTED_VERSION, refused.refusal().detail()));
        } else {
            decided.attempt.failed();
        }
    }

    @Override
    public void giveUp() {
        reply.refused(new ApiError(ErrorCode.REQUEST_TIMED_OUT, "No active controller has responded in time."));
    }

    /**
     * Passes on a controller's reply, which may come on any thread. If the controller is not active or has failed, the
     * command is sent again unless its time is up.
     */
    private final class Decided implements CommandReply<R> {
        private final ActiveNode asked;
        private final Attempt attempt;

        Decided(ActiveNode asked, Attempt attempt) {
            this.asked = asked;
            this.attempt = attempt;
        }

        @Override
        public void done(R result) {
            attempt.answered(() -> reply.done(result));
        }

        @Override
        public void refused(ApiError error) {
            asked.address().ifPresent(peers::lookAgain);
            if (error.code() == ErrorCode.NOT_CONTROLLER || error.code() == ErrorCode.KAFKA_STORAGE_ERROR) {
                attempt.failed();
            } else {
                attempt.answered(() -> reply.refused(error));
            }
        }
    }
}
