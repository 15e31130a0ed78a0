package io.ottla.broker.data.follow;

import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.wire.api.ErrorCode;

/**
 * In the simulation, a broker's way to the controller. A command that gets no answer in time is sent a second time. The
 * controller may then get it twice, and the second attempt may overtake the first. Commands of a broker that has ended
 * are dropped.
 */
record ControllerConnection(SimulatedMember broker, SimulatedNetwork network, SimulatedController controller)
        implements ActiveController {
    private static final int PATIENCE_MS = 60;

    @Override
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        Attempts<R> attempts = new Attempts<>(command, reply);
        attempts.next();
    }

    private final class Attempts<R> {
        private final Command<R> command;
        private final CommandReply<R> reply;
        private int made;
        private boolean answered;

        private Attempts(Command<R> command, CommandReply<R> reply) {
            this.command = command;
            this.reply = reply;
        }

        private void next() {
            if (answered) {
                return;
            }
            made++;
            if (made > 2) {
                answered = true;
                reply.refused(new ApiError(ErrorCode.REQUEST_TIMED_OUT, "the controller did not answer"));
                return;
            }
            network.send(broker.id, SimulatedNetwork.CONTROLLER, () -> {
                if (!broker.hasEnded()) {
                    controller
                            .decide(command)
                            .ifPresent(decision ->
                                    network.send(SimulatedNetwork.CONTROLLER, broker.id, () -> answer(decision)));
                }
            });
            network.later(PATIENCE_MS, this::next);
        }

        private void answer(Decision<R> decision) {
            if (answered) {
                return;
            }
            answered = true;
            switch (decision) {
                case Decision.Accepted<R> accepted -> reply.done(accepted.reply());
                case Decision.Rejected<R> rejected -> reply.refused(rejected.error());
            }
        }
    }
}
