package io.ottla.tools.schemas;

import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.registry.Subjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Checks the members of one {@link Bundle}, and registers them. Both go in the bundle's order. */
final class Submission {
    private final Subjects subjects;
    private final Rehearsal rehearsal;

    /** The version that references to each subject name. */
    private final Map<SubjectName, Integer> numbers = new HashMap<>();

    Submission(Subjects subjects, Parser parser) {
        this.subjects = subjects;
        rehearsal = new Rehearsal(subjects, parser);
    }

    /** Changes nothing in the registry. */
    Outcome check(Bundle.Member member) {
        return step(member, schema -> {
            SubjectName subject = member.subject();
            boolean hasPlannedImport =
                    schema.references().stream().anyMatch(reference -> reference.version() == Rehearsal.PLANNED);
            Optional<Subjects.Stored> known = hasPlannedImport ? Optional.empty() : subjects.lookUp(subject, schema);
            if (known.isPresent()) {
                return new Outcome(member, Outcome.State.UNCHANGED, known, List.of());
            }
            List<String> problems =
                    hasPlannedImport ? rehearsal.problems(subject, schema) : subjects.problems(subject, schema);
            rehearsal.plan(subject, schema);
            Mode mode = subjects.mode(subject).orElse(Mode.READWRITE);
            if (problems.isEmpty() && mode != Mode.READWRITE) {
                return new Outcome(
                        member,
                        Outcome.State.REFUSED,
                        Optional.empty(),
                        List.of("The subject has the mode " + mode + ", and a new version needs READWRITE."));
            }
            return new Outcome(
                    member,
                    problems.isEmpty() ? Outcome.State.COMPATIBLE : Outcome.State.INCOMPATIBLE,
                    Optional.empty(),
                    problems);
        });
    }

    /** Leaves a known file alone, so that its subject needs no right to write. */
    Outcome register(Outcome checked) {
        Bundle.Member member = checked.member();
        return checked.stored().isPresent()
                ? checked
                : step(
                        member,
                        schema -> new Outcome(
                                member,
                                Outcome.State.REGISTERED,
                                Optional.of(subjects.register(member.subject(), schema)),
                                List.of()));
    }

    private Outcome step(Bundle.Member member, Function<Schema, Outcome> action) {
        try {
            List<Reference> references = new ArrayList<>();
            member.imports()
                    .forEach((name, subject) -> references.add(
                            new Reference(name, subject.name(), numbers.computeIfAbsent(subject, this::latestOf))));
            Outcome outcome =
                    action.apply(new Schema(member.type(), member.file().text(), references, Contract.NONE));
            numbers.put(
                    member.subject(),
                    outcome.stored().map(stored -> stored.key().number()).orElse(Rehearsal.PLANNED));
            return outcome;
        } catch (FailedException failed) {
            throw new FailedException(member.file().path() + ": " + failed.getMessage());
        }
    }

    private int latestOf(SubjectName withoutFile) {
        return subjects.version(withoutFile, Subjects.LATEST)
                .orElseThrow(
                        () -> new FailedException(
                                "it refers to '" + withoutFile.name()
                                        + "', but no file has that, and no subject has that name; correct it, or name its folder by --import-path"))
                .key()
                .number();
    }
}
