package io.ottla.registry.image;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/** All versions, and the ways to find them. Immutable. */
public final class Catalog {
    static final Catalog EMPTY = new Catalog(TreePMap.empty(), TreePMap.empty(), Index.EMPTY, 0);

    /** The heap that a version needs besides its texts, in all maps and indexes. */
    private static final int VERSION_BYTES = 1_200;

    private static final int REFERENCE_BYTES = 300;

    private final TreePMap<SubjectName, Subject> subjects;
    private final PMap<VersionKey, Long> offsets;
    /** Its terms are a version's id, its GUIDs and digest, and the keys of the versions that it refers to. */
    private final Index index;

    private final long bytes;

    private Catalog(TreePMap<SubjectName, Subject> subjects, PMap<VersionKey, Long> offsets, Index index, long bytes) {
        this.subjects = subjects;
        this.offsets = offsets;
        this.index = index;
        this.bytes = bytes;
    }

    /** The subjects that have versions, by context and name. */
    public NavigableMap<SubjectName, Subject> subjects() {
        return subjects;
    }

    public int versionCount() {
        return offsets.size();
    }

    /** An unknown subject is an empty one. */
    public Subject subject(SubjectName name) {
        return subjects.getOrDefault(name, Subject.EMPTY);
    }

    public Optional<Version> version(VersionKey key) {
        return subject(key.subject()).version(key.number());
    }

    public Optional<Schema> schema(VersionKey key) {
        return version(key).map(Version::schema);
    }

    /** The contexts that have versions, in their order. */
    public List<String> contexts() {
        List<String> contexts = new ArrayList<>();
        SubjectName next = subjects.isEmpty() ? null : subjects.firstKey();
        while (next != null) {
            contexts.add(next.context());
            next = subjects.ceilingKey(new SubjectName(next.context() + Character.MIN_VALUE, ""));
        }
        return contexts;
    }

    /** The versions with an id, the last stored first. If another registry gave it to two schemas, the first counts. */
    public Stream<Version> withId(String context, int id) {
        return find(Term.ofId(context, id));
    }

    /** The versions in all contexts that have this GUID, the last stored first; then those that are also known by it. */
    public Stream<Version> withGuid(UUID guid) {
        return Stream.concat(
                find(Term.ofGuid(guid)).filter(version -> version.guid().equals(guid)),
                find(Term.ofGuid(guid))
                        .filter(version ->
                                !version.guid().equals(guid) && version.guids().anyMatch(guid::equals)));
    }

    /** The versions in a context that have exactly this schema. */
    public Stream<Version> withSchema(String context, Schema schema) {
        return find(Term.ofGuid(schema.digest()))
                .filter(version ->
                        version.context().equals(context) && version.schema().equals(schema));
    }

    /** The live versions that refer to one. */
    public Stream<Version> referringTo(VersionKey target) {
        return everReferringTo(target).filter(Version::isLive);
    }

    /** The versions that refer to one, also the soft-deleted ones. */
    public Stream<Version> everReferringTo(VersionKey target) {
        return find(Term.ofReference(target));
    }

    /**
     * Finds the version that an id in a record stands for. The subject of the record's topic is tried first: in its own
     * context, and if that is the default one, in all others. Then any subject of its context will do.
     */
    public Optional<Version> resolve(int id, SubjectName subject) {
        Optional<Version> own = subject(subject).withId(id);
        if (own.isEmpty() && subject.context().equals(SubjectName.DEFAULT_CONTEXT) && !subject.isContext()) {
            own = contexts().stream()
                    .flatMap(context -> subject(new SubjectName(context, subject.name())).withId(id).stream())
                    .findFirst();
        }
        return own.or(() -> withId(subject.context(), id).findFirst());
    }

    /** An estimate of its heap. */
    long bytes() {
        return bytes;
    }

    private Stream<Version> find(Term term) {
        return index.newestFirst(term).map(key -> version(key).orElseThrow());
    }

    Catalog with(Version version, long offset) {
        Catalog rest = without(version.key());
        Index indexed = rest.index;
        for (Term term : termsOf(version)) {
            indexed = indexed.with(term, offset, version.key());
        }
        return new Catalog(
                rest.subjects.plus(
                        version.subject(), rest.subject(version.subject()).with(version)),
                rest.offsets.plus(version.key(), offset),
                indexed,
                rest.bytes + bytesOf(version));
    }

    Catalog without(VersionKey key) {
        Version version = version(key).orElse(null);
        if (version == null) {
            return this;
        }
        Index indexed = index;
        for (Term term : termsOf(version)) {
            indexed = indexed.without(term, offsets.get(key));
        }
        Subject left = subject(key.subject()).without(version);
        return new Catalog(
                left.isEmpty() ? subjects.minus(key.subject()) : subjects.plus(key.subject(), left),
                offsets.minus(key),
                indexed,
                bytes - bytesOf(version));
    }

    Catalog withDeleted(SubjectName name, int highestNumber) {
        Subject subject = subject(name);
        for (Version version :
                subject(name).byNumber().headMap(highestNumber, true).values()) {
            subject = subject.with(version.deleted());
        }
        return subject.isEmpty() ? this : new Catalog(subjects.plus(name, subject), offsets, index, bytes);
    }

    private static Set<Term> termsOf(Version version) {
        Set<Term> terms = new LinkedHashSet<>(List.of(
                Term.ofId(version.context(), version.id()),
                Term.ofGuid(version.schema().digest())));
        version.guids().map(Term::ofGuid).forEach(terms::add);
        version.schema()
                .references()
                .forEach(reference -> terms.add(Term.ofReference(reference.target(version.context()))));
        return terms;
    }

    private static long bytesOf(Version version) {
        Schema schema = version.schema();
        return VERSION_BYTES
                + 2L * version.subject().toString().length()
                + schema.length()
                + (long) REFERENCE_BYTES * schema.references().size();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Catalog that
                && subjects.equals(that.subjects)
                && offsets.equals(that.offsets)
                && index.equals(that.index)
                && bytes == that.bytes;
    }

    @Override
    public int hashCode() {
        return offsets.hashCode();
    }

    @Override
    public String toString() {
        return subjects.toString();
    }
}
