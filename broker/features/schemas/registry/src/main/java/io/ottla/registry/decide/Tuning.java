package io.ottla.registry.decide;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides changes to the config and the mode of a subject, a context or the whole registry. */
public record Tuning(Registry registry) {

    /** Settings that are neither removed nor in {@code update} stay as they are. */
    public List<Change> setConfig(SubjectName scope, Config update, Set<String> removed) {
        Names.checkScope(scope);
        Refusal.ifReadOnly(registry, scope);
        if (update.alias().isPresent()) {
            if (scope.isContext()) {
                throw new Refusal(Reason.INVALID_CONFIG, "Only a subject can have an alias.");
            }
            Names.checkSubject(SubjectName.parse(update.alias().get(), scope.context()));
        }
        Config merged = registry.configs()
                .getOrDefault(scope, Config.EMPTY)
                .without(removed)
                .overriddenBy(update);
        Refusal.ifTooLong("The settings", CompactJson.of(merged.fields()));
        Optional<Config> left = Optional.of(merged).filter(config -> !config.equals(Config.EMPTY));
        return left.equals(Optional.ofNullable(registry.configs().get(scope)))
                ? List.of()
                : List.of(new Change.SetConfig(scope, left));
    }

    /** Returns the settings that held before. */
    public Decided<Config> deleteConfig(SubjectName scope) {
        boolean isSet = isSet(registry.configs(), scope);
        Refusal.ifReadOnly(registry, scope);
        return new Decided<>(
                registry.configFor(scope), isSet ? List.of(new Change.SetConfig(scope, Optional.empty())) : List.of());
    }

    /** @param isForced allows an import beside live versions */
    public List<Change> setMode(SubjectName scope, Mode mode, boolean isForced) {
        Names.checkScope(scope);
        if (mode == Mode.IMPORT && !isForced && registry.modeFor(scope) != Mode.IMPORT && hasLiveVersions(scope)) {
            throw new Refusal(
                    Reason.NOT_PERMITTED,
                    "Cannot import since found existing subjects. Add force=true to import beside them.");
        }
        return mode == registry.modes().get(scope) ? List.of() : List.of(new Change.SetMode(scope, Optional.of(mode)));
    }

    /** Returns the mode that was set before. */
    public Decided<Mode> deleteMode(SubjectName scope) {
        return isSet(registry.modes(), scope)
                ? new Decided<>(registry.modes().get(scope), List.of(new Change.SetMode(scope, Optional.empty())))
                : new Decided<>(Mode.READWRITE, List.of());
    }

    /** Deletes the modes of a context and of its subjects, and returns the mode that held for the context. */
    public Decided<Mode> deleteModesIn(SubjectName context) {
        return new Decided<>(
                registry.modeFor(context),
                registry.modes().keySet().stream()
                        .filter(scope -> scope.context().equals(context.context()))
                        .<Change>map(scope -> new Change.SetMode(scope, Optional.empty()))
                        .toList());
    }

    /** @throws Refusal if it is unset, except for the whole registry, which has defaults */
    private static boolean isSet(Map<SubjectName, ?> settings, SubjectName scope) {
        if (!settings.containsKey(scope) && !scope.hasDefaults()) {
            throw Refusal.noSubject(scope);
        }
        return settings.containsKey(scope);
    }

    private boolean hasLiveVersions(SubjectName scope) {
        if (!scope.isContext()) {
            return registry.catalog().subject(scope).latest().isPresent();
        }
        return registry.catalog().subjects().entrySet().stream()
                .anyMatch(subject -> scope.contains(subject.getKey())
                        && subject.getValue().latest().isPresent());
    }
}
