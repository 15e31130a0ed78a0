package io.ottla.broker.status.rule;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Silence;
import io.ottla.broker.status.Subject;
import java.util.Optional;

/** The rules for an active broker whose advertised address does not lead to it. It needs no start. */
final class AddressRules {
    private AddressRules() {}

    static Optional<Finding> apply(ClusterState state, Broker broker) {
        if (broker.presence() == Presence.DOWN || broker.silence().isEmpty()) {
            return Optional.empty();
        }
        Silence silence = broker.silence().get();
        boolean isMissed = !state.missing(broker.id()).isEmpty();
        if (silence.answersAt().isPresent()) {
            return Optional.of(elsewhere(state, broker, silence));
        }
        if (silence.type() == Silence.Type.STRANGER) {
            return Optional.of(about(broker, "The address of broker " + broker.id() + " leads to another broker")
                    .because(NodeRules.at(broker).strip())
                    .remedy(remedy(broker, isMissed)));
        }
        boolean isBehindForward = state.brokers().stream()
                .anyMatch(other -> other.silence().flatMap(Silence::answersAt).isPresent()
                        && state.missing(other.id()).isEmpty());
        return isBehindForward && !isMissed
                ? Optional.of(about(broker, "Broker " + broker.id() + " sends clients to " + unreachable(broker))
                        .because("It counts as active, and no other broker misses it." + NodeRules.at(broker))
                        .remedy(remedy(broker, false)))
                : Optional.empty();
    }

    private static Finding elsewhere(ClusterState state, Broker broker, Silence silence) {
        boolean isMissed = !state.missing(broker.id()).isEmpty();
        String sentence = "Broker " + broker.id() + " responds at "
                + silence.answersAt().orElseThrow() + ", but sends clients to " + unreachable(broker);
        String cause = isMissed
                ? "That address is also out of reach of " + NodeRules.numbered(state.missing(broker.id())) + "."
                : "Clients use the address that they are given only for their first request.";
        return about(broker, sentence).because(cause + NodeRules.at(broker)).remedy(remedy(broker, isMissed));
    }

    private static Finding about(Broker broker, String sentence) {
        return Finding.of(Kind.BROKER_SILENT, Subject.ofNode(broker.id()), sentence);
    }

    private static String unreachable(Broker broker) {
        return broker.address() + ", where it cannot be reached from here";
    }

    /** An address that the other brokers reach may be right for all but this machine, and must then stay. */
    private static String remedy(Broker broker, boolean isMissed) {
        if (!isMissed) {
            return "If that address is right for other clients, make it lead to the broker from here too, as by a"
                    + " forwarded port. If it is wrong, correct its advertised.listeners, and restart it.";
        }
        return broker.silence().orElseThrow().type() == Silence.Type.STRANGER
                ? "Correct its advertised.listeners, and restart it."
                : NodeRules.OPEN_PORT;
    }
}
