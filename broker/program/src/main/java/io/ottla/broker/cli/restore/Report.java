package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Prints the progress of a restore, and collects its problems. */
final class Report {

    private final Consumer<String> out;
    private final List<String> problems = new ArrayList<>();

    Report(Consumer<String> out) {
        this.out = out;
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    void say(String line) {
        out.accept(line);
    }

    void problem(String line) {
        problems.add(line);
        say("PROBLEM: " + line);
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Runs a step whose refusal concerns only {@code subject}. */
    void attempt(String subject, Patience.Action step) throws IOException, InterruptedException {
        try {
            step.run();
        } catch (LastingException refused) {
            problem(subject + " is not restored: " + refused.getMessage());
        }
    }
}
