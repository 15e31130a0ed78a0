package io.ottla.formats.json.check;

import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import io.ottla.formats.json.text.Printing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Words the errors of networknt. Its own texts are resources, which a user's copy of the library could replace. */
final class Faults {
    /** Of the faults in the branches of a union, the deepest says most, and a wrong type least. */
    static final Comparator<Error> BY_DETAIL = Comparator.<Error>comparingInt(
                    error -> error.getInstanceLocation().getNameCount())
            .thenComparing(error -> !"type".equals(error.getKeyword()))
            .thenComparing(error -> !"oneOf".equals(error.getKeyword()));

    private Faults() {}

    /** Returns a clause that names the place in the record. */
    static String describe(Error error) {
        NodePath path = error.getInstanceLocation();
        StringBuilder place = new StringBuilder();
        for (int i = 0; i < path.getNameCount(); i++) {
            place.append(
                    path.getElement(i) instanceof String name
                            ? (i == 0 ? "" : ".") + Printing.excerpt(name)
                            : "[" + path.getElement(i) + "]");
        }
        String fault = (path.getNameCount() == 0 ? "it" : "'" + place + "'") + " " + error.getMessage();
        return isInUnion(error) ? fault + " (in the nearest alternative; the others fail too)" : fault;
    }

    /** A step after a gate is a keyword, and never the name of a property. */
    private static boolean isInUnion(Error error) {
        List<Object> steps = new ArrayList<>();
        for (NodePath path = error.getEvaluationPath(); path.getParent() != null; path = path.getParent()) {
            steps.addFirst(path.getElement(-1));
        }
        return IntStream.range(1, steps.size())
                .anyMatch(i -> steps.get(i) instanceof Integer
                        && List.of("anyOf", "oneOf").contains(steps.get(i - 1)));
    }

    static String complaint(String key, Object... arguments) {
        String first = arguments == null || arguments.length == 0 ? "" : Printing.excerpt(String.valueOf(arguments[0]));
        return switch (key) {
            case "type", "unionType" -> "has the type " + first + ", but must have " + arguments[1];
            case "required" -> "lacks the required property '" + first + "'";
            case "minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties" ->
                "is past the " + key + " of " + first;
            case "propertyNames" -> "has the property '" + first + "', whose name " + arguments[1];
            case "contains", "contains.min" ->
                "must have at least " + first + " of the items that 'contains' describes";
            case "contains.max" -> "must have at most " + first + " of the items that 'contains' describes";
            case "oneOf", "oneOf.indexes" -> "must fit exactly one alternative of 'oneOf', but fits " + first;
            case "not" -> "fits the schema in 'not'";
            default -> "breaks the schema's '" + key + "'";
        };
    }
}
