package io.ottla.formats.protobuf.model;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;

/**
 * Bounds the work and counts the heap of one parse. A short text can stand for long full names, and each use of a name
 * searches all scopes around it in all imports.
 */
public final class Budget {
    /** The characters of a word or of a full name. */
    public static final int NAME_LENGTH_MAX = 1_000;

    private static final long CHARACTERS_MAX = 8L * Limits.SOURCE_LENGTH_MAX;

    /**
     * The parts of a file, with the bytes that each keeps in the linked file and in the layout of its records, and those
     * that it needs while the file is drafted, linked twice and printed.
     */
    public enum Part {
        /** A part of an option, or an item of a list of ranges or names. */
        DETAIL(100, 120),
        /** A declaration before it is linked. */
        DRAFT(0, 100),
        /** A field of a descriptor in Base64. */
        ENCODED(35, 25),
        DECLARATION(330, 140),
        /** What a message needs beyond that. */
        MESSAGE(150, 100);

        private final int keptBytes;
        private final int borrowedBytes;

        Part(int keptBytes, int borrowedBytes) {
            this.keptBytes = keptBytes;
            this.borrowedBytes = borrowedBytes;
        }
    }

    /** A text is copied while it is read, and a printed one while it grows. */
    private static final int COPIES_OF_TEXT = 4;

    private static final int BYTES_OF_COPIED_CHARACTER = 16;

    private final Footprint footprint;
    private long charactersLeft = CHARACTERS_MAX;
    private int files = 1;

    public Budget(Footprint footprint) {
        this.footprint = footprint;
    }

    public void count(Part part) {
        footprint.keep(part.keptBytes);
        footprint.borrow(part.borrowedBytes);
    }

    /** Counts characters that are kept, and printed. */
    public void countText(int characters) {
        footprint.keep(characters);
        footprint.borrow((long) COPIES_OF_TEXT * characters);
    }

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
        countText(name.length());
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
        countText(BYTES_OF_COPIED_CHARACTER * characters);
    }

    private void spend(long characters) {
        charactersLeft -= characters;
        if (charactersLeft < 0) {
            throw new TooLargeException("The full names of the schema and its references have more than "
                    + CHARACTERS_MAX + " characters. Use shorter names, less nesting or fewer imports.");
        }
    }
}
