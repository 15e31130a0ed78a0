package io.ottla.broker.status.hot;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.LogText;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The questions of one search, and its notes on what is missing. A broker that fails is asked no more. */
final class Inquiry {
    private static final int NOTES_MAX = 20;

    private final BrokerCalls brokers;
    private final Set<Integer> givenUp = new HashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    Inquiry(BrokerCalls brokers) {
        this.brokers = brokers;
    }

    /** Returns empty if the broker fails, or has failed before. */
    <R> Optional<R> ask(int brokerId, BrokerCalls.Question<R> question) {
        if (givenUp.contains(brokerId)) {
            return Optional.empty();
        }
        try {
            return Optional.of(question.ask(brokers));
        } catch (IOException | MalformedMessage e) {
            giveUp(brokerId, e.getMessage());
            return Optional.empty();
        }
    }

    void giveUp(int brokerId, String reason) {
        givenUp.add(brokerId);
        note("The numbers of broker " + brokerId + " are incomplete: " + reason + ".");
    }

    void note(String sentence) {
        if (notes.size() < NOTES_MAX) {
            notes.add(LogText.printable(sentence));
        }
    }

    List<String> notes() {
        return List.copyOf(notes);
    }
}
