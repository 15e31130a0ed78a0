package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.function.Supplier;

/** A change of the cluster, in two steps. Each HTTP request has its own action. */
interface Action {
    /** Checks a wish, and returns the plan for it. Changes nothing. */
    JsonObject preview(Fields wish) throws IOException, Refusal;

    /** Carries a plan out, and returns what was done. */
    JsonObject apply(Fields plan) throws IOException, Refusal;

    /** Tells if the next start brings back something that this wish or plan removes. */
    default boolean isUndoneBy(Supplier<Declarations> declared, Fields wish) throws Refusal {
        return false;
    }

    /** The lowest level that allows this change. */
    default Writes level() {
        return Writes.ALL;
    }
}
