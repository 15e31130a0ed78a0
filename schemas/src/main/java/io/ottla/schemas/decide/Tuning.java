package io.ottla.schemas.decide;

import io.ottla.schemas.image.Change;
import io.ottla.schemas.image.Config;
import io.ottla.schemas.image.Mode;
import io.ottla.schemas.image.Registry;
import io.ottla.schemas.image.SubjectName;
import io.ottla.storage.json.CompactJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides changes to the config and the mode of a subject, a context or the whole registry. */
public record Tuning(Registry registry) {

    /** Settings that {@code update} leaves out stay as they are. */
    public List<Change> setConfig(SubjectName scope, Config update) {
        Names.checkScope(scope);
        Refusal.ifReadOnly(registry, scope);
        if (update.alias().isPresent()) {
            if (scope.isContext()) {
                throw new Refusal(Reason.INVALID_CONFIG, "Only a subject can have an alias.");
            }
            Names.checkSubject(SubjectName.parse(update.alias().get(), scope.context()));
        }
        Config merged = registry.configs().getOrDefault(scope, Config.EMPTY).overriddenBy(update);
        Refusal.ifTooLong("The settings", CompactJson.of(merged.fields()));
        return merged.equals(registry.configs().get(scope))
                ? List.of()
                : List.of(new Change.SetConfig(scope, Optional.of(merged)));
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

    /** @throws Refusal if it is unset, except for the whole registry, which has defaults */
    private static boolean isSet(Map<SubjectName, ?> settings, SubjectName scope) {
        if (!settings.containsKey(scope) && !scope.equals(SubjectName.GLOBAL)) {
            throw Refusal.noSubject(scope);
        }
        return settings.containsKey(scope);
    }

    private boolean hasLiveVersions(SubjectName scope) {
        if (!scope.isContext()) {
            return registry.catalog().subject(scope).latest().isPresent();
        }
        return registry.catalog().subjects().entrySet().stream()
                .anyMatch(subject -> subject.getKey().context().equals(scope.context())
                        && subject.getValue().latest().isPresent());
    }
}
