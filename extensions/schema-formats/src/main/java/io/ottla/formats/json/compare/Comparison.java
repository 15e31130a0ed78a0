package io.ottla.formats.json.compare;

import io.ottla.formats.json.check.Validator;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.pattern.TooCostlyException;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.TooLargeException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** One comparison of two schemas, with the memory that its parts share. Owned by the request's thread. */
public final class Comparison {
    private static final int STEPS_OF_VALIDATION = 3;

    final Effort effort;
    final Wording wording;
    final Sameness sameness;
    final Leftovers leftovers;
    final Cases cases;
    final Proofs proofs;

    /** Proves by the meaning of the schemas alone. Steps within a proof need that. */
    final Inclusion exact;

    private final Validator validator = new Validator();

    private Comparison(Sameness sameness, Direction direction, Effort effort) {
        this.effort = effort;
        wording = new Wording(direction);
        this.sameness = sameness;
        leftovers = new Leftovers(effort);
        cases = new Cases(this);
        proofs = new Proofs(effort);
        exact = new Inclusion(this, Conventions.NONE);
    }

    /** @throws TooLargeException if {@code effort} runs out */
    public static List<Incompatibility> problems(Node newer, Node earlier, Direction direction, Effort effort) {
        Comparison comparison = new Comparison(new Sameness(earlier, newer, effort), direction, effort);
        try {
            return switch (direction) {
                case BACKWARD -> comparison.between(earlier, newer);
                case FORWARD -> comparison.between(newer, earlier);
            };
        } catch (TooCostlyException costly) {
            throw new TooLargeException(
                    "The check of compatibility " + costly.getMessage() + ". Use a simpler schema.");
        }
    }

    private List<Incompatibility> between(Node writer, Node reader) {

        Inclusion inclusion = new Inclusion(this, Conventions.CONFLUENT);
        return proofs.settle(() -> inclusion.ofPart(List.of(writer), reader)).stream()
                .map(Problems::fromTop)
                .distinct()
                .toList();
    }

    boolean accepts(Node node, JsonNode value) {
        effort.spend(STEPS_OF_VALIDATION);
        return validator.accepts(node, value, effort::spend);
    }
}
