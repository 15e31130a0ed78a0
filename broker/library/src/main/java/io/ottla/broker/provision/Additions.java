package io.ottla.broker.provision;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.text.LogText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds what a starting broker's settings declare, and its cluster lacks. Several brokers may do so at once. */
public final class Additions {
    private static final Logger LOG = LoggerFactory.getLogger(Additions.class);

    /** The place of a problem that concerns no single resource. */
    private static final String ALL = "the declared resources";

    private Additions() {}

    /**
     * Makes one attempt. A resource with a problem does not hold up the others.
     *
     * @param isFatal chooses the problems with which nothing at all is added
     * @return empty if the broker sees all that is declared
     */
    public static List<Problem> attempt(Declared declared, BrokerCalls brokers, Predicate<Problem> isFatal) {
        try {
            return add(declared, brokers, isFatal);
        } catch (IOException e) {
            return List.of(new Problem(ALL, e.getMessage(), !(e instanceof UnreadableException)));
        }
    }

    private static List<Problem> add(Declared declared, BrokerCalls brokers, Predicate<Problem> isFatal)
            throws IOException {
        Plan plan = plan(declared, brokers);
        Map<Change, Problem> refused = Steps.check(brokers, plan.changes());
        List<Problem> problems = new ArrayList<>(plan.errors());
        problems.addAll(refused.values());
        List<Change> possible = plan.changes().stream()
                .filter(change -> !refused.containsKey(change))
                .toList();
        if (possible.isEmpty() || problems.stream().anyMatch(isFatal)) {
            return problems;
        }
        problems.addAll(
                Steps.make(brokers, possible, made -> LOG.info("As declared: {}", LogText.printable(made.text()))));
        if (problems.isEmpty() && !plan(declared, brokers).changes().isEmpty()) {
            problems.add(new Problem(ALL, "the changes have yet to reach this broker", true));
        }
        return problems;
    }

    private static Plan plan(Declared declared, BrokerCalls brokers) throws IOException {
        return Plan.toAdd(declared, new Survey(brokers).toAdd(declared));
    }
}
