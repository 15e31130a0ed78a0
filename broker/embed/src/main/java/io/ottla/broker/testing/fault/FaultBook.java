package io.ottla.broker.testing.fault;

import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.FaultPlan;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The faults of all brokers in one process, the oldest first. Any thread may use it. */
public final class FaultBook {
    private final List<Rule> rules = new CopyOnWriteArrayList<>();

    public FaultPlan on(ApiKey api) {
        // A login takes its requests before they are dispatched.
        if (!api.onBroker() || api == ApiKey.SASL_HANDSHAKE || api == ApiKey.SASL_AUTHENTICATE) {
            throw new WrongArgumentException(
                    "api",
                    api.apiName() + " can have no faults; choose one that clients send to brokers after their login");
        }
        return new Choice(this, api, Optional.empty(), Optional.empty(), Optional.empty(), Integer.MAX_VALUE);
    }

    Fault add(Choice choice, Harm harm) {
        Rule rule = new Rule(choice, harm);
        rules.add(rule);
        return rule;
    }

    void forget(Rule rule) {
        rules.remove(rule);
    }

    List<Rule> rules() {
        return rules;
    }

    /** Removes all faults, and describes those that were never hit. */
    public List<String> clear() {
        List<Rule> all = List.copyOf(rules);
        all.forEach(Rule::remove);
        return all.stream().filter(rule -> rule.hits() == 0).map(Rule::toString).toList();
    }
}
