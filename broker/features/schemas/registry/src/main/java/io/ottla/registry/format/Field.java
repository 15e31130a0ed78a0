package io.ottla.registry.format;

import java.util.Optional;

/**
 * A field at the top of a key or value, as a column of a table needs to know it.
 *
 * @param name as {@link ParsedSchema#toJson} prints it
 * @param alias a second name that {@link ParsedSchema#fromJson} takes, or else the same name
 * @param implied the JSON that the field stands for where {@link ParsedSchema#toJson} leaves it out
 */
public record Field(String name, String alias, Type type, Absence absence, Optional<String> implied) {
    /** The form of the field in JSON. */
    public enum Type {
        /** A string, which may also stand for a date, bytes or a symbol. */
        TEXT,
        INTEGER,
        NUMBER,
        BOOLEAN,
        /** An object, a list, or one of several types other than text. */
        JSON;

        /** Returns the type of a field that takes both. */
        public Type or(Type other) {
            if (this == other) {
                return this;
            }
            if (this == TEXT || other == TEXT) {
                return TEXT;
            }
            return isNumeric() && other.isNumeric() ? NUMBER : JSON;
        }

        private boolean isNumeric() {
            return this == INTEGER || this == NUMBER;
        }
    }

    /** The way to give the field no value. */
    public enum Absence {
        NULL,
        LEFT_OUT,
        IMPOSSIBLE;

        public static Absence of(boolean takesNull, boolean isOptional) {
            if (takesNull) {
                return NULL;
            }
            return isOptional ? LEFT_OUT : IMPOSSIBLE;
        }
    }

    public Field(String name, Type type, Absence absence) {
        this(name, name, type, absence, Optional.empty());
    }
}
