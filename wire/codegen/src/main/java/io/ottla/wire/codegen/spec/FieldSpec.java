package io.ottla.wire.codegen.spec;

import java.util.Optional;

/**
 * The specification of a field in a message or struct. Immutable.
 *
 * @param name the spec's name with a lower-case first letter, as in Java
 * @param versions the versions in which the field exists
 * @param nullableVersions the versions in which it may be null
 * @param taggedVersions the versions in which it is a tagged field
 * @param tag its tag; -1 for none
 * @param flexible the versions in which a string or bytes field is compact; empty if the message decides
 * @param defaultText the default as written in the spec; empty for the type's own
 * @param ignorable true to drop the value in versions without the field; false to refuse the value
 */
public record FieldSpec(
        String name,
        FieldType type,
        Versions versions,
        Versions nullableVersions,
        Versions taggedVersions,
        int tag,
        Optional<Versions> flexible,
        String defaultText,
        boolean ignorable) {

    public FieldSpec {
        if (!nullableVersions.isEmpty() && !type.canBeNull()) {
            throw new SpecException(name + ": a " + type + " cannot be null");
        }
        if ((tag >= 0) == taggedVersions.isEmpty()) {
            throw new SpecException(name + ": has a tag or tagged versions, but needs both or neither");
        }
        if (!taggedVersions.isEmpty()
                && (taggedVersions.highest() != versions.highest() || !versions.containsAll(taggedVersions))) {
            throw new SpecException(name + ": tagged in " + taggedVersions + ", but exists in " + versions);
        }
    }

    /** The versions in which the field has a fixed place in the order of fields. */
    public Versions positionalVersions() {
        return taggedVersions.isEmpty() ? versions : versions.below(taggedVersions.lowest());
    }

    /** Tells if the field may be null in at least one version. */
    public boolean isEverNull() {
        return !nullableVersions.isEmpty();
    }

    /** Tells if the default is null. The spec then has the text {@code "null"}, not a JSON null. */
    public boolean defaultsToNull() {
        return defaultText.equals("null");
    }

    public boolean isStruct() {
        return type instanceof FieldType.Struct;
    }

    public boolean isStructArray() {
        return type instanceof FieldType.Array array && array.element() instanceof FieldType.Struct;
    }

    /** The name of the struct that the field contains, alone or in an array. Throws for other fields. */
    public String structName() {
        FieldType named = type instanceof FieldType.Array array ? array.element() : type;
        if (named instanceof FieldType.Struct struct) {
            return struct.name();
        }
        throw new IllegalStateException(name + " is not a struct");
    }
}
