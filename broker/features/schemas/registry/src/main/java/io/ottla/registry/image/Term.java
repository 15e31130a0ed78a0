package io.ottla.registry.image;

import java.util.Comparator;
import java.util.UUID;

/** Something that the {@link Index} finds versions by. */
record Term(Kind kind, SubjectName scope, long high, long low) implements Comparable<Term> {
    private static final Comparator<Term> ORDER = Comparator.comparing(Term::kind)
            .thenComparingLong(Term::high)
            .thenComparingLong(Term::low)
            .thenComparing(Term::scope);

    enum Kind {
        ID,
        GUID,
        REFERENCE
    }

    static Term ofId(String context, int id) {
        return new Term(Kind.ID, new SubjectName(context, ""), 0, id);
    }

    /** Stands for a digest too, since most GUIDs are one. */
    static Term ofGuid(UUID guid) {
        return new Term(Kind.GUID, SubjectName.GLOBAL, guid.getMostSignificantBits(), guid.getLeastSignificantBits());
    }

    static Term ofReference(VersionKey target) {
        return new Term(Kind.REFERENCE, target.subject(), 0, target.number());
    }

    @Override
    public int compareTo(Term other) {
        return ORDER.compare(this, other);
    }
}
