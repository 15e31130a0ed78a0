package io.ottla.formats.avro;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Incompatibility;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/** Words the problems that {@link Resolution} finds. Each remedy is a change to the new schema, whichever one reads. */
final class Mismatches {
    private static final int SYMBOLS_MAX = 5;

    private final boolean isReaderNew;

    Mismatches(Direction direction) {
        isReaderNew = direction == Direction.BACKWARD;
    }

    Incompatibility missingDefault(Place place) {
        return isReaderNew
                ? at(
                        place,
                        "the new schema adds this field without a default",
                        "Give it a default. If it is a renamed field, list the earlier name in its \"aliases\".")
                : at(
                        place,
                        "the new schema removes this field, which has no default in the earlier schema",
                        "Keep the field. Only a field with a default can be removed.");
    }

    Incompatibility ambiguousAlias(Place place, String alias) {
        String problem = "with its alias '" + Place.cut(alias) + "', this field matches two fields of the "
                + (isReaderNew ? "earlier" : "new") + " schema";
        return at(place, problem, isReaderNew ? "Remove the alias." : "Keep only one of the two fields.");
    }

    Incompatibility sharedField(Place place, String rival, String written) {
        return new Incompatibility(
                place.toString(),
                "through an alias, this field and " + Place.cut(rival) + " both match the field " + Place.cut(written)
                        + " of the " + (isReaderNew ? "earlier" : "new") + " schema, and only one gets its value",
                isReaderNew ? "Remove the alias." : "Give the field a name that only one of the two matches.",
                Incompatibility.Harm.MISREADS);
    }

    Incompatibility type(Place place, Schema reader, Schema writer) {
        String before = describe(isReaderNew ? writer : reader);
        return at(
                place,
                "the new schema changes the type from " + before + " to " + describe(isReaderNew ? reader : writer),
                "Keep " + before + ", and put the new type into a new field with a default.");
    }

    Incompatibility meaning(Place place, Meaning reader, Meaning writer) {
        Meaning before = isReaderNew ? writer : reader;
        return new Incompatibility(
                place.toString(),
                "the new schema changes the logical type from " + before + " to " + (isReaderNew ? reader : writer),
                "Keep " + before + ", and put the new type into a new field with a default.",
                Incompatibility.Harm.MISREADS);
    }

    Incompatibility branch(Place place, Schema written) {
        String type = describe(written);
        return isReaderNew
                ? at(place, "the new schema no longer allows " + type, "Use a union that includes " + type + ".")
                : at(
                        place,
                        "the new schema allows " + type + ", which the earlier schema cannot read",
                        "Leave out " + type + " here, and put it into a new field.");
    }

    Incompatibility name(Place place, Schema reader, Schema writer) {
        String before = Place.cut((isReaderNew ? writer : reader).getFullName());
        String after = Place.cut((isReaderNew ? reader : writer).getFullName());
        return at(
                place,
                "the new schema renames the type " + before + " to " + after,
                isReaderNew ? "Keep the name, or list " + before + " in the type's \"aliases\"." : "Keep the name.");
    }

    Incompatibility size(Place place, Schema reader, Schema writer) {
        int before = (isReaderNew ? writer : reader).getFixedSize();
        int after = (isReaderNew ? reader : writer).getFixedSize();
        return at(
                place,
                "the new schema changes the size from " + before + " to " + after + " bytes",
                "Keep the size " + before + ".");
    }

    Incompatibility symbols(Place place, Schema reader, Schema writer) {
        List<String> unknown = writer.getEnumSymbols().stream()
                .filter(symbol -> !reader.hasEnumSymbol(symbol))
                .toList();
        String symbols = unknown.stream().limit(SYMBOLS_MAX).map(Place::cut).collect(Collectors.joining(", "))
                + (unknown.size() > SYMBOLS_MAX ? " and " + (unknown.size() - SYMBOLS_MAX) + " more" : "");
        return isReaderNew
                ? at(
                        place,
                        "the new schema removes " + symbols + " from the enum",
                        "Keep all symbols, or give the enum a \"default\".")
                : at(
                        place,
                        "the new schema adds " + symbols + " to an enum that has no default in the earlier schema",
                        "Keep the earlier symbols. Only an enum with a \"default\" can get new ones.");
    }

    private static String describe(Schema type) {
        return type.getType().getName() + (Place.isNamed(type) ? " " + Place.cut(type.getFullName()) : "");
    }

    private static Incompatibility at(Place place, String problem, String remedy) {
        return new Incompatibility(place.toString(), problem, remedy);
    }
}
