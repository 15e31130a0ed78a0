package io.ottla.bridge;

import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ImageListener;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.Policy;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A controller whose commands obey a policy that may block. All commands of a node pass here, whoever has sent them.
 *
 * <pre>
 *   DECIDE on the controller's thread ──the policy has seen all proposals──► written
 *     ▲      │ new proposals: nothing is written
 *     └──── ASK the policy, on other threads
 * </pre>
 *
 * <p>If another command changes the outcome meanwhile, the proposals differ, and the policy is asked again. So it has
 * seen exactly what is written. Later commands may overtake one that waits.
 */
public final class PolicedController implements Controller {
    private static final int ROUNDS_MAX = 100;

    /** Kafka makes one call to its policies at a time. Here, a command waits only this long for an earlier one. */
    private static final long TURN_MS = 100;

    private static final ApiError UNDECIDED =
            new ApiError(ErrorCode.REQUEST_TIMED_OUT, "Other requests kept changing what the policy had to check.");

    private final Controller controller;
    private final Policy policy;
    private final PluginThreads threads;
    private final Semaphore turn = new Semaphore(1, true);

    public PolicedController(Controller controller, Policy policy, PluginThreads threads) {
        this.controller = controller;
        this.policy = policy;
        this.threads = threads;
    }

    @Override
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        Hearing<R> hearing = new Hearing<>(command, reply);
        controller.submit(hearing, hearing);
    }

    /** One command and the policy's verdicts on it. Belongs to the thread that runs the current step. */
    private final class Hearing<R> implements Command<R>, CommandReply<R> {
        private final Command<R> command;
        private final CommandReply<R> reply;
        private final Map<Policy.Proposal, Optional<ApiError>> verdicts = new HashMap<>();
        private final List<Policy.Proposal> unseen = new ArrayList<>();
        private int rounds;

        Hearing(Command<R> command, CommandReply<R> reply) {
            this.command = command;
            this.reply = reply;
        }

        @Override
        public Decision<R> decide(DecisionInput input) {
            unseen.clear();
            Decision<R> decision = command.decide(input.with(this::verdict));
            return unseen.isEmpty() ? decision : new Decision.Rejected<>(UNDECIDED);
        }

        private Optional<ApiError> verdict(Policy.Proposal proposal) {
            if (verdicts.containsKey(proposal)) {
                return verdicts.get(proposal);
            }
            unseen.add(proposal);
            return Optional.of(UNDECIDED);
        }

        @Override
        public boolean awaitsHandOvers() {
            return command.awaitsHandOvers();
        }

        @Override
        public R afterHandOvers(R planned, TopicsImage topics) {
            return command.afterHandOvers(planned, topics);
        }

        @Override
        public Optional<Sender.Source> sentBy() {
            return command.sentBy();
        }

        @Override
        public String name() {
            return command.name();
        }

        @Override
        public void done(R result) {
            reply.done(result);
        }

        @Override
        public void refused(ApiError error) {
            if (error == UNDECIDED && ++rounds <= ROUNDS_MAX) {
                Thread.startVirtualThread(this::askAndSubmit);
            } else {
                reply.refused(error);
            }
        }

        private void askAndSubmit() {
            try {
                ask();
                controller.submit(this, this);
            } catch (PluginException | InterruptedException e) {
                reply.refused(new ApiError(ErrorCode.POLICY_VIOLATION, "Refused, since " + e.getMessage()));
            }
        }

        private void ask() throws InterruptedException {
            boolean hasTurn = turn.tryAcquire(TURN_MS, TimeUnit.MILLISECONDS);
            try {
                for (Policy.Proposal proposal : unseen) {
                    verdicts.put(proposal, threads.call(proposal.resource(), () -> policy.refusal(proposal)));
                }
            } finally {
                if (hasTurn) {
                    turn.release();
                }
            }
        }
    }

    @Override
    public ClusterImage image() {
        return controller.image();
    }

    @Override
    public void addListener(ImageListener listener) {
        controller.addListener(listener);
    }

    @Override
    public Map<Uuid, Integer> epochsOfDeletedTopics() {
        return controller.epochsOfDeletedTopics();
    }

    @Override
    public Set<Uuid> deletedTopics() {
        return controller.deletedTopics();
    }

    @Override
    public QuorumInfo quorum() {
        return controller.quorum();
    }

    @Override
    public SortedMap<String, Short> finalizedFeatures() {
        return controller.finalizedFeatures();
    }

    @Override
    public void close() {
        controller.close();
    }
}
