package io.ottla.registry.decide;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Level;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Version;
import io.ottla.registry.parse.Parser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Checks a candidate against earlier versions, by the level of its subject. Each check has an instance of its own. */
public final class Compatibility {
    private static final int MESSAGES_MAX = 20;
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    private final Registry registry;
    private final Parser parser;
    private final Candidate candidate;
    private final Config config;
    private final Effort effort = Effort.ofRequest();

    public Compatibility(Registry registry, Parser parser, Candidate candidate) {
        this.registry = registry;
        this.parser = parser;
        this.candidate = candidate;
        config = registry.configFor(candidate.subject());
    }

    /** The reasons against the candidate as the next version. They are about the newest version that it breaks with. */
    public List<String> problems() {
        Contract contract = candidate.contractIn(registry);
        Iterator<Version> earlier = registry.catalog()
                .subject(candidate.subject())
                .newestFirst()
                .filter(Version::isLive)
                .filter(version -> config.compatibilityGroup()
                        .map(group ->
                                version.schema().contract().property(group).equals(contract.property(group)))
                        .orElse(true))
                .iterator();
        Optional<Version> latest = Optional.empty();
        while (earlier.hasNext()) {
            Version version = earlier.next();
            List<String> problems = problemsWith(version, latest);
            latest = latest.or(() -> Optional.of(version));
            if (!problems.isEmpty() || !config.level().isTransitive()) {
                return problems;
            }
        }
        return List.of();
    }

    public List<String> problemsWith(Version earlier) {
        return problemsWith(earlier, Optional.empty());
    }

    /** @param latest a later version, which the candidate fits */
    private List<String> problemsWith(Version earlier, Optional<Version> latest) {
        if (config.level() == Level.NONE) {
            return List.of();
        }
        String version = "version " + earlier.number();
        if (!earlier.schema().type().equals(candidate.schema().type())) {
            return List.of("The new schema has the type " + candidate.schema().type() + ", and " + version + " has "
                    + earlier.schema().type() + ". Only the level NONE allows a change of type.");
        }

        ParsedSchema parsed;
        try {
            parsed = parser.parse(earlier, registry.catalog(), effort);
        } catch (InvalidSchemaException invalid) {
            return List.of(cut("The stored " + version + " cannot be compared: " + invalid.getMessage())
                    + " Delete that version, or set the level NONE.");
        }
        List<String> problems = new ArrayList<>();
        for (Direction direction : config.level().directions()) {
            List<Incompatibility> found = candidate.parsed().compareWith(parsed, direction, effort);
            List<Incompatibility> inherited = latest.map(later -> inherited(found, later, parsed, direction))
                    .orElse(List.of());
            found.stream()
                    .filter(one -> !inherited.contains(one))
                    .limit(MESSAGES_MAX)
                    .forEach(one -> problems.add(sentences(one, direction, version)));
        }
        return Collections.unmodifiableList(problems);
    }

    /**
     * The misreadings among {@code found} that two stored versions have too. Some registries allow that. No schema agrees
     * with both, so a candidate follows the later one. It may rename a field, so places count only if it has more.
     */
    private List<Incompatibility> inherited(
            List<Incompatibility> found, Version later, ParsedSchema earlier, Direction direction) {
        List<Incompatibility> misreadings =
                found.stream().filter(Incompatibility::isMisreading).toList();
        if (misreadings.isEmpty()) {
            return misreadings;
        }
        List<String> places = placesOfMisreadings(later, earlier, direction);
        return misreadings.stream()
                .filter(one -> misreadings.size() <= places.size() || places.contains(one.place()))
                .toList();
    }

    private List<String> placesOfMisreadings(Version later, ParsedSchema earlier, Direction direction) {
        try {
            return parser.parse(later, registry.catalog(), effort).compareWith(earlier, direction, effort).stream()
                    .filter(Incompatibility::isMisreading)
                    .map(Incompatibility::place)
                    .toList();
        } catch (InvalidSchemaException invalid) {
            throw new IllegalStateException("The version was compared once already", invalid);
        }
    }

    private static String sentences(Incompatibility one, Direction direction, String version) {
        String verb = switch (one.harm()) {
            case FAILS -> " fails on";
            case MISREADS -> " misreads";
        };
        String reader = switch (direction) {
            case BACKWARD -> "A reader with the new schema" + verb + " records of " + version;
            case FORWARD -> "A reader with " + version + verb + " records of the new schema";
        };
        return reader + ", at " + cut(one.place()) + ": " + cut(one.problem()) + ". " + cut(one.remedy());
    }

    /** @throws Refusal if the candidate may not be the next version */
    void require() {
        List<String> problems = problems();
        if (!problems.isEmpty()) {
            throw new Refusal(
                    Reason.INCOMPATIBLE,
                    "Schema being registered is incompatible with an earlier schema for subject \""
                            + candidate.subject() + "\", whose level is " + config.level() + ". "
                            + String.join(" ", problems));
        }
    }

    private static String cut(String text) {
        return text.length() > MESSAGE_LENGTH_MAX ? text.substring(0, MESSAGE_LENGTH_MAX) + "..." : text;
    }
}
