package io.ottla.formats.avro;

import io.ottla.formats.encode.Given;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UnencodableException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Writes one payload from JSON, the reverse of {@link ValuePrinter}. A missing field gets its default. */
final class ValueWriter {
    /** Defaults may nest, and branches are tried one by one. So the text's length alone does not bound the work. */
    private static final long STEPS_MIN = 2_000_000;

    private static final int STEPS_A_CHARACTER = 10;
    private static final int CHARACTERS_A_STEP = 16;
    private static final Pattern LEADING_ZERO = Pattern.compile("0\\d");

    /** A schema spells a default in its own way: bytes as characters, and without logical types. */
    private enum Origin {
        USER,
        /** Avro's own JSON, which is like a default but names the branches of unions. */
        AVRO,
        DEFAULT
    }

    private final Output out = new Output();
    private final LogicalInput logical = new LogicalInput();
    private final IdentityHashMap<Schema.Field, JsonNode> defaults = new IdentityHashMap<>(2);
    private final Map<String, String> types;
    private long stepsLeft;

    private Optional<Given> formDependent = Optional.empty();
    private boolean hasSignOfAvrosForm;

    /** @param characters the length of the JSON */
    ValueWriter(Map<String, String> types, int characters) {
        this.types = types;
        stepsLeft = STEPS_MIN + (long) STEPS_A_CHARACTER * characters;
    }

    /** A part of the plain JSON that Avro's own form may read in another way. */
    Optional<Given> formDependent() {
        return formDependent;
    }

    /** Tells if the plain JSON has named a branch without need, or has begun a decimal with a needless zero. */
    boolean hasSignOfAvrosForm() {
        return hasSignOfAvrosForm;
    }

    byte[] write(Schema root, Given given, JsonForm form) throws UnencodableException {
        Origin origin = form == JsonForm.AVRO ? Origin.AVRO : Origin.USER;
        if (root.getType() == Schema.Type.BYTES) {
            // Confluent's serializers leave out the length here.
            return bytes(root, given, origin);
        }
        try {
            value(root, given, origin);
            return out.toBytes();
        } catch (TooLargeException pastLimit) {
            throw new UnencodableException(pastLimit.getMessage());
        }
    }

    private void value(Schema type, Given given, Origin origin) throws UnencodableException {
        if (given.depth() > Limits.NESTING_MAX) {
            throw new TooLargeException("it has more than " + Limits.NESTING_MAX + " levels with its defaults");
        }
        spend(1L + given.json().size() + Printing.literal(given.json()).length() / CHARACTERS_A_STEP);
        switch (type.getType()) {
            case NULL -> given.require(given.json().isNull(), "null");
            case BOOLEAN -> out.writeLittleEndian(given.bool() ? 1 : 0, 1);
            case INT, LONG -> out.writeLong(logical.number(type, given));
            case FLOAT -> out.writeLittleEndian(given.floatBits(), Float.BYTES);
            case DOUBLE -> out.writeLittleEndian(given.doubleBits(), Double.BYTES);
            case STRING -> out.writeWithLength(origin != Origin.DEFAULT ? logical.string(type, given) : given.utf8());
            case BYTES -> out.writeWithLength(bytes(type, given, origin));
            case FIXED -> out.write(bytes(type, given, origin));
            case ENUM -> symbol(type, given);
            case UNION -> union(type, given, origin);
            case RECORD -> record(type, given, origin);
            case ARRAY, MAP -> block(type, given, origin);
        }
    }

    private void spend(long steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new TooLargeException(
                    "its defaults and the search for the branches of its unions take too many steps");
        }
    }

    private byte[] bytes(Schema type, Given given, Origin origin) throws UnencodableException {
        byte[] bytes = switch (origin) {
            case USER -> plainBytes(type, given);
            case AVRO -> logical.characters(type, given);
            case DEFAULT -> given.text("a string").getBytes(StandardCharsets.ISO_8859_1);
        };
        if (type.getType() == Schema.Type.FIXED && bytes.length != type.getFixedSize()) {
            throw given.refusal("must have " + type.getFixedSize() + " bytes, but has " + bytes.length);
        }
        return bytes;
    }

    private byte[] plainBytes(Schema type, Given given) throws UnencodableException {
        byte[] bytes = logical.bytes(type, given);
        if (given.json().isString() && bytes.length > 0) {
            formDependent = Optional.of(given);
            hasSignOfAvrosForm |= LogicalValues.logicalType(type).equals("decimal")
                    && LEADING_ZERO.matcher(given.json().stringValue()).lookingAt();
        }
        return bytes;
    }

    private void symbol(Schema type, Given given) throws UnencodableException {
        if (!given.json().isString() || !type.hasEnumSymbol(given.json().stringValue())) {
            throw given.mustBe("one of " + Given.listed(type.getEnumSymbols().stream()));
        }
        out.writeLong(type.getEnumOrdinal(given.json().stringValue()));
    }

    private void record(Schema type, Given given, Origin origin) throws UnencodableException {
        for (String name : given.names()) {
            if (origin != Origin.DEFAULT && type.getField(name) == null) {
                throw given.member(name)
                        .isNoFieldOf(type.getName(), type.getFields().stream().map(Schema.Field::name));
            }
        }
        for (Schema.Field field : type.getFields()) {
            if (given.json().has(field.name())) {
                value(field.schema(), given.member(field.name()), origin);
            } else {
                missing(field, given.member(field.name()));
            }
        }
    }

    /** A field without a default is null, if its type allows that. */
    private void missing(Schema.Field field, Given place) throws UnencodableException {
        JsonNode fallback =
                field.hasDefaultValue() ? defaults.computeIfAbsent(field, DefaultValues::of) : NullNode.getInstance();
        try {
            value(field.schema(), place.replacedBy(fallback), Origin.DEFAULT);
        } catch (UnencodableException misfit) {
            throw place.refusal("is missing, and "
                    + (field.hasDefaultValue() ? "its default does not fit its type" : "has no default"));
        }
    }

    private void block(Schema type, Given given, Origin origin) throws UnencodableException {
        if (!given.json().isEmpty()) {
            out.writeLong(given.json().size());
        }
        if (type.getType() == Schema.Type.ARRAY) {
            for (Given item : given.items()) {
                value(type.getElementType(), item, origin);
            }
        } else {
            for (String name : given.names()) {
                Given member = given.member(name);
                spend(name.length() / CHARACTERS_A_STEP);
                out.writeWithLength(member.key().utf8());
                value(type.getValueType(), member, origin);
            }
        }
        out.writeLong(0);
    }

    private void union(Schema union, Given given, Origin origin) throws UnencodableException {
        spend(union.getTypes().size()
                * (1L + (given.json().isObject() ? given.json().size() : 0)));
        if (origin == Origin.DEFAULT) {
            firstFitting(union, union.getTypes().stream().map(List::of).toList(), given, origin);
            return;
        }
        // Avro's own JSON names the branch, as in {"string": "text"}.
        String name = given.json().isObject() && given.json().size() == 1
                ? given.json().propertyNames().iterator().next()
                : "";
        Optional<Schema> named = name.isEmpty() ? Optional.empty() : Unions.named(union, name);
        if (origin == Origin.AVRO && !given.json().isNull()) {
            Schema branch = named.orElseThrow(
                    () -> given.mustBe("an object that names one of the types " + Unions.listed(union.getTypes())));
            branch(union, branch, given.member(name), origin);
            return;
        }
        Optional<Schema> stated = statedBranch(union, given);
        if (stated.isPresent()) {
            branch(union, stated.get(), given, origin);
            return;
        }
        int start = out.size();
        try {
            firstFitting(union, Unions.candidates(union, given.json()), given, origin);
            if (named.isPresent()) {
                formDependent = Optional.of(given);
            }
        } catch (UnencodableException misfit) {
            out.cutTo(start);
            branch(union, named.orElseThrow(() -> misfit), given.member(name), origin);
            hasSignOfAvrosForm |= !Unions.hasSimilarBranches(union);
        }
    }

    private Optional<Schema> statedBranch(Schema union, Given given) throws UnencodableException {
        if (types.isEmpty() || given.json().isNull()) {
            return Optional.empty();
        }
        String pointer = given.pointer();
        spend(pointer.length() / CHARACTERS_A_STEP);
        String name = types.get(pointer);
        return name == null
                ? Optional.empty()
                : Optional.of(Unions.named(union, name)
                        .orElseThrow(() -> given.refusal("is stated to be " + Printing.quoted(name)
                                + ", but must be one of " + Unions.listed(union.getTypes()))));
    }

    /** Writes the first branch that fits. Refuses a value that fits two of one group, since readers tell them apart. */
    private void firstFitting(Schema union, List<List<Schema>> groups, Given given, Origin origin)
            throws UnencodableException {
        List<UnencodableException> misfits = new ArrayList<>();
        for (List<Schema> group : groups) {
            List<Schema> fitting = new ArrayList<>();
            for (Schema branch : group) {
                int start = out.size();
                try {
                    branch(union, branch, given, origin);
                    fitting.add(branch);
                } catch (UnencodableException misfit) {
                    spend(misfit.getMessage().length() / CHARACTERS_A_STEP);
                    out.cutTo(start);
                    misfits.add(misfit);
                }
            }
            if (fitting.size() > 1) {
                throw given.refusal("fits each of " + Unions.listed(fitting) + "; name one, as in {\""
                        + Place.cut(fitting.getFirst().getFullName()) + "\": ...}");
            }
            if (fitting.size() == 1) {
                return;
            }
        }
        throw misfits.isEmpty()
                ? given.mustBe("one of the types " + Unions.listed(union.getTypes()))
                : misfits.getFirst();
    }

    private void branch(Schema union, Schema branch, Given given, Origin origin) throws UnencodableException {
        out.writeLong(union.getIndexNamed(branch.getFullName()));
        value(branch, given, origin);
    }
}
