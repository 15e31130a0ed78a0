package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reduces a difference to a sequence from which no step, and no odd value, can be taken without losing the difference. */
final class Reduction {
    private final Function<List<Step>, Optional<Difference>> run;
    private Difference shortest;

    private Reduction(Difference found, Function<List<Step>, Optional<Difference>> run) {
        shortest = found;
        this.run = run;
    }

    /** @param run sends steps to both clusters */
    static Difference of(Difference found, Function<List<Step>, Optional<Difference>> run) {
        Reduction reduction = new Reduction(found, run);
        reduction.dropSteps();
        reduction.simplifySteps();
        // A step that the admin now sends needs no ACLs before it.
        reduction.dropSteps();
        return reduction.shortest;
    }

    /** Drops large blocks first, since most differences need only a step or two. */
    private void dropSteps() {
        for (int block = shortest.steps().size() - 1; block > 0; block /= 2) {
            int end = shortest.steps().size() - 1;
            while (end > 0) {
                int begin = Math.max(0, end - block);
                List<Step> fewer = new ArrayList<>(shortest.steps());
                fewer.subList(begin, end).clear();
                adoptIfItDiffers(fewer);
                end = Math.min(begin, shortest.steps().size() - 1);
            }
        }
    }

    private void simplifySteps() {
        for (int index = 0; index < shortest.steps().size(); index++) {
            Step step = shortest.steps().get(index);
            if (step.sender() != Sender.ADMIN) {
                tryInPlace(index, step.by(Sender.ADMIN));
            }
            for (JsonNode body : withOneOddValueLess(step.body(), step.ordinaryBody())) {
                if (index < shortest.steps().size()
                        && tryInPlace(index, shortest.steps().get(index).withBody(body))) {
                    break;
                }
            }
        }
    }

    /** Returns a copy of the value for each place where it differs from the ordinary one, with that place restored. */
    private static List<JsonNode> withOneOddValueLess(JsonNode odd, JsonNode ordinary) {
        List<JsonNode> copies = new ArrayList<>();
        if (odd.equals(ordinary)) {
            return copies;
        }
        if (odd instanceof ObjectNode struct && ordinary.isObject()) {
            struct.forEachEntry((name, value) -> withOneOddValueLess(value, ordinary.path(name))
                    .forEach(restored -> {
                        ObjectNode copy = struct.deepCopy();
                        copies.add(restored.isMissingNode() ? copy.without(name) : copy.set(name, restored));
                    }));
        } else if (odd instanceof ArrayNode array && ordinary.isArray() && odd.size() == ordinary.size()) {
            for (int index = 0; index < array.size(); index++) {
                for (JsonNode restored : withOneOddValueLess(array.get(index), ordinary.get(index))) {
                    ArrayNode copy = array.deepCopy();
                    copy.set(index, restored);
                    copies.add(copy);
                }
            }
        } else {
            copies.add(ordinary);
        }
        return copies;
    }

    private boolean tryInPlace(int index, Step simpler) {
        List<Step> steps = new ArrayList<>(shortest.steps());
        steps.set(index, Guards.applyTo(simpler));
        return adoptIfItDiffers(steps);
    }

    private boolean adoptIfItDiffers(List<Step> steps) {
        Optional<Difference> found =
                run.apply(steps).filter(other -> other.kind().equals(shortest.kind()));
        found.ifPresent(other -> shortest = other);
        return found.isPresent();
    }
}
