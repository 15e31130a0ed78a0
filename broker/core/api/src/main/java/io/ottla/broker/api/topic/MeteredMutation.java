package io.ottla.broker.api.topic;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.Mutation;
import io.ottla.wire.io.ThrottledResponse;
import java.util.function.Function;

/** A command whose partitions are charged to a client's {@code controller_mutation_rate}. */
record MeteredMutation<C>(Mutation<C> mutation, MutationQuotas.Meter meter) implements Command<C> {
    @Override
    public Decision<C> decide(DecisionInput input) {
        return mutation.decide(input, meter.allowance(input.image().quotas(), input.nowMs()));
    }

    @Override
    public String name() {
        return mutation.name();
    }

    /** Makes the answer, which tells the client how long it is throttled. */
    <R extends ThrottledResponse> ControllerAnswer<C, R> answer(
            Responder<R> responder, Function<C, R> done, Function<ApiError, R> refused) {
        return new ControllerAnswer<>(
                responder, done.andThen(this::withThrottleTime), refused.andThen(this::withThrottleTime));
    }

    private <R extends ThrottledResponse> R withThrottleTime(R response) {
        ThrottledResponse unused = response.throttleTimeMs(meter.throttleTimeMs());
        return response;
    }
}
