package io.ottla.broker.security.audit;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;

/** Submits the commands of one actor, and logs what each has changed before its reply goes out. For any thread. */
public record AuditedController(ActiveController controller, Actor actor) implements ActiveController {
    public static ActiveController of(ActiveController controller, RequestContext context) {
        return new AuditedController(controller, Actor.of(context));
    }

    @Override
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        var witness = new Witness<>(actor, command, reply);
        controller.submit(witness, witness);
    }

    private static final class Witness<R> implements Command<R>, CommandReply<R> {
        private final Actor actor;
        private final Command<R> command;
        private final CommandReply<R> reply;

        /** Those of the last decision. With a policy, a command is decided several times. */
        private volatile List<AuditLine> lines = List.of();

        Witness(Actor actor, Command<R> command, CommandReply<R> reply) {
            this.actor = actor;
            this.command = command;
            this.reply = reply;
        }

        @Override
        public Decision<R> decide(DecisionInput input) {
            Decision<R> decision = command.decide(input);
            lines = decision instanceof Decision.Accepted<R> accepted
                    ? MetadataLines.of(actor, input.image(), accepted.records())
                    : List.of();
            return decision;
        }

        @Override
        public boolean awaitsHandOvers() {
            return command.awaitsHandOvers();
        }

        @Override
        public R afterHandOvers(R planned, TopicsImage topics) {
            R result = command.afterHandOvers(planned, topics);
            if (!result.equals(planned)) {
                lines = lines.stream().map(AuditLine::unconfirmed).toList();
            }
            return result;
        }

        @Override
        public Optional<Sender.Source> sentBy() {
            return command.sentBy().or(actor::client);
        }

        @Override
        public String name() {
            return command.name();
        }

        @Override
        public void done(R result) {
            lines.forEach(AuditLine::write);
            reply.done(result);
        }

        /** The next leader may still commit the records of this one, and does not know who has asked for them. */
        @Override
        public void refused(ApiError error) {
            if (error.code() == ErrorCode.NOT_CONTROLLER || error.code() == ErrorCode.KAFKA_STORAGE_ERROR) {
                lines.forEach(line -> line.unconfirmed().write());
            }
            reply.refused(error);
        }
    }
}
