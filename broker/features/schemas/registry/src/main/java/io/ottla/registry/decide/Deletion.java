package io.ottla.registry.decide;

import io.ottla.registry.image.Change;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides deletions. A soft one hides versions, but their ids still resolve. Only a soft-deleted version can be deleted
 * permanently. A subject loses its settings with its last live version.
 */
public record Deletion(Registry registry) {

    /** Returns the numbers of the deleted versions. */
    public Decided<List<Integer>> ofSubject(SubjectName name, boolean isPermanent) {
        Subject subject = registry.catalog().subject(name);
        if (subject.isEmpty()) {
            throw Refusal.noSubject(name);
        }
        if (isPermanent && subject.latest().isPresent()) {
            throw new Refusal(
                    Reason.SUBJECT_IS_LIVE,
                    "Subject '" + name + "' was not deleted first before being permanently deleted");
        }
        if (!isPermanent && subject.latest().isEmpty()) {
            throw new Refusal(
                    Reason.SUBJECT_IS_DELETED,
                    "Subject '" + name + "' was soft deleted. Set permanent=true to delete permanently");
        }
        Refusal.ifReadOnly(registry, name);
        List<Version> versions = subject.oldestFirst()
                .filter(version -> isPermanent || version.isLive())
                .toList();
        versions.forEach(version ->
                checkUnreferenced(version, referrer -> !referrer.subject().equals(name)));
        List<Change> changes = new ArrayList<>();
        if (isPermanent) {
            versions.forEach(version -> changes.add(new Change.RemoveVersion(version.key())));
        } else {
            // Compaction keeps only this one of a subject's deletions, so it covers the versions of earlier ones too.
            changes.add(new Change.DeleteSubject(name, subject.highestNumber()));
            changes.addAll(removeSettings(name));
        }
        return new Decided<>(versions.stream().map(Version::number).toList(), changes);
    }

    public Decided<Integer> ofVersion(Version version, boolean isPermanent) {
        String described = "Subject '" + version.subject() + "' Version " + version.number();
        if (isPermanent && version.isLive()) {
            throw new Refusal(
                    Reason.VERSION_IS_LIVE, described + " was not deleted first before being permanently deleted");
        }
        if (!isPermanent && version.isDeleted()) {
            throw new Refusal(
                    Reason.VERSION_IS_DELETED,
                    described + " was soft deleted. Set permanent=true to delete permanently");
        }
        Refusal.ifReadOnly(registry, version.subject());
        checkUnreferenced(version, referrer -> true);
        if (isPermanent) {
            return new Decided<>(version.number(), List.of(new Change.RemoveVersion(version.key())));
        }
        List<Change> changes = new ArrayList<>(List.of(new Change.PutVersion(version.deleted())));
        if (registry.catalog()
                .subject(version.subject())
                .oldestFirst()
                .filter(Version::isLive)
                .allMatch(version::equals)) {
            changes.addAll(removeSettings(version.subject()));
        }
        return new Decided<>(version.number(), changes);
    }

    /** Removes all versions and settings, whatever their modes. The ids stay used. */
    public List<Change> ofEverything() {
        List<Change> changes = new ArrayList<>();
        registry.catalog().subjects().values().stream()
                .flatMap(Subject::oldestFirst)
                .forEach(version -> changes.add(new Change.RemoveVersion(version.key())));
        Stream.concat(registry.configs().keySet().stream(), registry.modes().keySet().stream())
                .distinct()
                .sorted()
                .forEach(name -> changes.addAll(removeSettings(name)));
        return changes;
    }

    /** The id of a soft-deleted referrer still resolves. It would change its meaning if this number were used again. */
    private void checkUnreferenced(Version version, Predicate<Version> stays) {
        Optional<Version> referrer = registry.catalog()
                .everReferringTo(version.key())
                .filter(one -> one.isLive() || version.isDeleted())
                .filter(stays)
                .findFirst();
        if (referrer.isPresent()) {
            throw new Refusal(
                    Reason.IS_REFERENCED,
                    "One or more references exist to " + version.key() + ", such as from the schema with id "
                            + referrer.get().id() + ". Delete those " + (version.isDeleted() ? "permanently " : "")
                            + "first.");
        }
    }

    private List<Change> removeSettings(SubjectName name) {
        List<Change> changes = new ArrayList<>();
        if (registry.configs().containsKey(name)) {
            changes.add(new Change.SetConfig(name, Optional.empty()));
        }
        if (registry.modes().containsKey(name)) {
            changes.add(new Change.SetMode(name, Optional.empty()));
        }
        return changes;
    }
}
