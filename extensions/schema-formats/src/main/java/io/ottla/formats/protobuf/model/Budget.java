package io.ottla.formats.protobuf.model;

import io.ottla.schemas.format.Limits;
import io.ottla.schemas.format.TooLargeException;

/**
 * Bounds the work that names cause in one parse. A short text can stand for long full names, and each use of a name
 * searches all scopes around it in all imports.
 */
public final class Budget {
    /** The characters of a word or of a full name. */
    public static final int NAME_LENGTH_MAX = 1_000;

    private static final long CHARACTERS_MAX = 8L * Limits.SOURCE_LENGTH_MAX;

    private long charactersLeft = CHARACTERS_MAX;
    private int files = 1;

    public static void checkLength(int length) {
        if (length > NAME_LENGTH_MAX) {
            throw new TooLargeException(
                    "The schema has a full name or a number of more than " + NAME_LENGTH_MAX + " characters.");
        }
    }

    public void countImport() {
        files++;
    }

    /** Counts a full name that is kept in memory, and returns it. */
    public String keep(String name) {
        checkLength(name.length());
        spend(name.length());
        return name;
    }

    /** Counts the search for a name, from a scope outwards. */
    public void search(String scope) {
        long scopes = 1 + scope.chars().filter(letter -> letter == '.').count();
        spend(scopes * (files + scope.length() / 8));
    }

    /** Counts text that is written once and stands for many copies. */
    public void copy(int characters) {
        spend(8L * characters);
    }

    private void spend(long characters) {
        charactersLeft -= characters;
        if (charactersLeft < 0) {
            throw new TooLargeException("The full names of the schema and its references have more than "
                    + CHARACTERS_MAX + " characters. Use shorter names, less nesting or fewer imports.");
        }
    }
}
