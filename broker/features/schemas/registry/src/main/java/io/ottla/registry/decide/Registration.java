package io.ottla.registry.decide;

import io.ottla.registry.format.Format;
import io.ottla.registry.format.Limits;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.parse.Parser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;

/** Decides the id and the version of a schema. An id keeps its schema, and a version keeps its id. */
public record Registration(Registry registry, Parser parser) {

    /**
     * What the caller of an import names. Another caller may name the right id, or the next version.
     *
     * @param isForLatest true if the schema has to be the latest version, even if an earlier one has it
     */
    public record Wish(OptionalInt id, OptionalInt version, boolean isForLatest, Optional<UUID> guid) {
        boolean namesVersion() {
            return isForLatest || version.isPresent();
        }
    }

    /** Returns the subject's version with this schema, and adds it if there is none. */
    public Decided<Version> register(SubjectName subject, Schema sent, boolean normalize, Wish wish) {
        Names.checkSubject(subject);
        if (registry.modeFor(subject) == Mode.IMPORT && wish.id().isPresent()) {
            return importSchema(subject, sent, wish);
        }
        // A schema that an older registry took may fail the strict parse, and its producers still register it.
        Candidate candidate = Candidate.of(subject, sent, normalize, Format.Strictness.LENIENT, registry, parser);
        Candidate complete = candidate.withContract(candidate.contractIn(registry));
        Optional<Version> known = findWished(candidate, wish).or(() -> findWished(complete, wish));
        // Some clients send 0 for "no id".
        int wishedId = wish.id().orElse(0);
        if (known.isPresent()) {
            if (wishedId != 0 && wishedId != known.get().id()) {
                throw new Refusal(
                        Reason.OTHER_ID, "The schema has the id " + known.get().id() + ", and not " + wishedId + ".");
            }
            return new Decided<>(known.get(), List.of());
        }
        checkMode(subject, wishedId);
        int number = nextNumber(subject);
        if (wish.version().orElse(number) != number) {
            throw Refusal.invalidSchema("the next version of subject '" + subject + "' is " + number + ", and not "
                    + wish.version().getAsInt());
        }
        Candidate.of(subject, sent, normalize, Format.Strictness.STRICT, registry, parser);
        Candidate stored = wish.namesVersion()
                ? complete.withContract(complete.schema().contract().withVersionNumber(number))
                : complete;
        checkStorable(subject, stored.schema());
        checkReferencesAreLive(complete);
        new Compatibility(registry, parser, complete).require();
        return added(newVersion(new VersionKey(subject, number), stored));
    }

    private Optional<Version> findWished(Candidate candidate, Wish wish) {
        if (!wish.namesVersion()) {
            return find(candidate, false);
        }
        Subject subject = registry.catalog().subject(candidate.subject());
        Optional<Version> named = wish.isForLatest()
                ? subject.latest()
                : subject.version(wish.version().getAsInt());
        return candidate.findAmong(named.filter(Version::isLive).stream().toList(), registry.catalog(), parser);
    }

    private Optional<Version> find(Candidate candidate, boolean alsoDeleted) {
        return candidate.findIn(registry.catalog(), parser, alsoDeleted);
    }

    private void checkMode(SubjectName subject, int wishedId) {
        Refusal.ifReadOnly(registry, subject);
        if (registry.modeFor(subject) == Mode.IMPORT) {
            throw new Refusal(
                    Reason.NOT_PERMITTED, "Subject " + subject + " is in import mode, so a new schema needs an id.");
        }
        if (wishedId != 0) {
            throw new Refusal(
                    Reason.NOT_PERMITTED,
                    "Subject " + subject + " is not in import mode, so the registry chooses the id.");
        }
    }

    private static void checkStorable(SubjectName subject, Schema schema) {
        Refusal.ifTooLong(
                "The metadata and rules for subject '" + subject + "'",
                schema.contract().text());
        if (schema.text().length() > Limits.TEXT_LENGTH_MAX) {
            throw new Refusal(
                    Reason.TOO_LARGE,
                    "The schema has more than " + Limits.TEXT_LENGTH_MAX + " characters in the form that is stored.");
        }
    }

    private void checkReferencesAreLive(Candidate candidate) {
        for (Reference reference : candidate.schema().references()) {
            VersionKey target = reference.target(candidate.subject().context());
            if (registry.catalog().version(target).filter(Version::isLive).isEmpty()) {
                throw Refusal.invalidSchema(
                        "its reference '" + reference.name() + "' names " + target + ", which is deleted");
            }
        }
    }

    /** A schema that the context knows keeps its id, and its stored text. */
    private Version newVersion(VersionKey key, Candidate candidate) {
        String context = key.subject().context();
        Schema schema = candidate.schema();
        Optional<Version> same = Stream.concat(
                        find(candidate, true)
                                .filter(deleted -> deleted.schema().contract().meansTheSameAs(schema.contract()))
                                .stream(),
                        registry.catalog().withSchema(context, schema).limit(1))
                .filter(version ->
                        holderOf(context, version.id()).orElseThrow().schema().equals(version.schema()))
                .findFirst();
        if (same.isPresent()) {
            return new Version(
                    key, same.get().id(), same.get().guid(), same.get().schema(), false, Map.of());
        }
        if (registry.lastUsedId(context) == Integer.MAX_VALUE) {
            throw new Refusal(
                    Reason.NOT_PERMITTED, "The context '" + context + "' has used up its ids. Use another context.");
        }
        return new Version(
                key, registry.lastUsedId(context) + 1, freeGuid(schema.digest(), schema), schema, false, Map.of());
    }

    /** Stores the text as it comes, so that it keeps the GUID that it had in the other registry. */
    private Decided<Version> importSchema(SubjectName subject, Schema sent, Wish wish) {
        int id = wish.id().getAsInt();
        Candidate candidate = Candidate.of(subject, sent, false, Format.Strictness.LENIENT, registry, parser);
        Optional<Version> holder = holderOf(subject.context(), id);
        if (holder.isPresent()
                && candidate
                        .findAmong(List.of(holder.get()), registry.catalog(), parser)
                        .isEmpty()) {
            throw new Refusal(
                    Reason.NOT_PERMITTED,
                    "Overwrite new schema with id " + id
                            + " is not permitted. The id belongs to another schema until all its versions are deleted permanently.");
        }
        Subject versions = registry.catalog().subject(subject);
        Optional<Version> present = wish.version().isPresent()
                ? versions.version(wish.version().getAsInt())
                : versions.withId(id).filter(Version::isLive);
        if (present.isPresent() && present.get().id() != id) {
            throw new Refusal(
                    Reason.NOT_PERMITTED,
                    "The id of " + present.get().key() + " is " + present.get().id()
                            + ". Delete that version permanently, or import to another one.");
        }
        if (present.filter(Version::isLive).isPresent()) {
            return new Decided<>(withWishedGuid(present.get(), wish), List.of());
        }
        Schema schema = holder.map(Version::schema).orElse(candidate.schema().withText(sent.text()));
        checkStorable(subject, schema);
        UUID guid = freeGuid(wish.guid().or(() -> holder.map(Version::guid)).orElseGet(schema::digest), schema);
        VersionKey key = new VersionKey(subject, wish.version().orElseGet(() -> nextNumber(subject)));
        return added(withWishedGuid(new Version(key, id, guid, schema, false, Map.of()), wish));
    }

    /** @throws Refusal if the wished GUID would not lead to the version's schema */
    private Version withWishedGuid(Version version, Wish wish) {
        UUID wished = wish.guid().orElse(version.guid());
        boolean leadsThere = wished.equals(version.guid())
                || registry.catalog()
                        .withGuid(wished)
                        .limit(1)
                        .anyMatch(one -> one.schema().equals(version.schema()));
        if (!leadsThere) {
            throw new Refusal(
                    Reason.NOT_PERMITTED,
                    "The GUID " + wished + " belongs to another schema, or " + version.key()
                            + " has another one already. Leave out the guid to import the id alone.");
        }
        return version;
    }

    private Optional<Version> holderOf(String context, int id) {
        return registry.catalog().withId(context, id).findFirst();
    }

    /** Two schemas can have one digest, as when only their types differ. The later one then gets the next free GUID. */
    private UUID freeGuid(UUID wanted, Schema schema) {
        UUID guid = wanted;
        while (registry.catalog()
                .withGuid(guid)
                .limit(1)
                .anyMatch(version -> !version.schema().equals(schema))) {
            guid = new UUID(guid.getMostSignificantBits(), guid.getLeastSignificantBits() + 1);
        }
        return guid;
    }

    private int nextNumber(SubjectName subject) {
        int highest = registry.catalog().subject(subject).highestNumber();
        if (highest == Integer.MAX_VALUE) {
            throw new Refusal(Reason.NOT_PERMITTED, "Subject " + subject + " has used up its version numbers.");
        }
        return highest + 1;
    }

    private static Decided<Version> added(Version version) {
        return new Decided<>(version, List.of(new Change.PutVersion(version)));
    }
}
