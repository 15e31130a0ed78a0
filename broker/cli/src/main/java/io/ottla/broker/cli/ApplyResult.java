package io.ottla.broker.cli;

import static io.ottla.broker.text.Words.some;

import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.text.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The outcome of {@code ottla apply}, for people and for programs.
 *
 * @param changes those that were made, or else those that would be
 */
record ApplyResult(Mode mode, Plan plan, List<Change> changes, List<Problem> problems) {
    enum Mode {
        APPLY,
        DRY_RUN,
        CHECK
    }

    boolean isSuccess() {
        return problems.isEmpty() && (mode != Mode.CHECK || changes.isEmpty());
    }

    /** Leaves out the changes that were made, since these are printed as they happen. */
    List<String> lines() {
        Stream<String> planned =
                mode == Mode.APPLY ? Stream.empty() : changes.stream().map(Change::text);
        return Stream.concat(planned, notes().stream().map(note -> "Note: " + note))
                .toList();
    }

    String verdict() {
        if (changes.isEmpty()) {
            String failure = mode == Mode.CHECK ? "The cluster differs from the files." : "Nothing was changed.";
            return problems.isEmpty() ? "There is nothing to change." : failure;
        }
        String count = some(changes.size(), "change");
        return switch (mode) {
            case APPLY ->
                "Made " + count
                        + (problems.isEmpty() ? "." : ". Remove the cause, and repeat the command for the rest.");
            case DRY_RUN -> "The plan has " + count + ". Nothing was changed.";
            case CHECK -> "The cluster differs from the files by " + count + ".";
        };
    }

    JsonObject json() {
        return new JsonObject()
                .put("applied", mode == Mode.APPLY && problems.isEmpty())
                .put(
                        "changes",
                        changes,
                        change -> new JsonObject()
                                .put("action", change.stage().id())
                                .put("name", change.name())
                                .put("text", change.text()))
                .putTexts("harms", plan.harms().stream().map(Problem::toString).toList())
                .putTexts("problems", problems.stream().map(Problem::toString).toList())
                .putTexts("notes", notes());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(plan.notes());
        if (problems.isEmpty()) {
            plan.harms().forEach(harm -> notes.add(harm.toString()));
        }
        int uncompared = plan.changes().size() - plan.differences().size();
        if (mode == Mode.CHECK && uncompared > 0) {
            notes.add("did not compare " + some(uncompared, "password") + ", since a cluster does not tell them");
        }
        return notes;
    }
}
