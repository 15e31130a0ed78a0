package io.ottla.registry.rest;

import io.ottla.registry.decide.Decided;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.decide.Tuning;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Level;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.SubjectName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The routes below {@code /config} and {@code /mode}, each for the whole registry and for a subject or context. */
final class SettingRoutes {
    /** The name of the level in a PUT. Records and other answers have {@link Config#LEVEL}. */
    private static final String LEVEL_IN_PUT = "compatibility";

    private SettingRoutes() {}

    static List<Route> all() {
        return Stream.of("", "/{subject}")
                .flatMap(scope -> Stream.of(
                        Route.reading("GET /config" + scope, SettingRoutes::config),
                        Route.changing("PUT /config" + scope, SettingRoutes::setConfig),
                        Route.changing("DELETE /config" + scope, SettingRoutes::deleteConfig),
                        Route.reading("GET /mode" + scope, SettingRoutes::mode),
                        Route.changing("PUT /mode" + scope, SettingRoutes::setMode),
                        Route.changing("DELETE /mode" + scope, SettingRoutes::deleteMode)))
                .toList();
    }

    private static SubjectName scope(Call call, Rights.Operation operation) {
        call.require(operation, call.scope());
        return call.scope();
    }

    private static boolean needsOwn(Call call) {
        return call.variables().containsKey("subject")
                && !call.scope().hasDefaults()
                && !call.address().flag("defaultToGlobal");
    }

    private static Object config(Call call) {
        SubjectName scope = scope(call, Rights.Operation.DESCRIBE);
        if (needsOwn(call) && !call.registry().configs().containsKey(scope)) {
            throw new Refusal(
                    Reason.NO_CONFIG, "Subject '" + scope + "' does not have subject-level compatibility configured");
        }
        return call.registry().configFor(scope).fields();
    }

    private static Decided<Response> setConfig(Call call) {
        SubjectName scope = scope(call, Rights.Operation.ALTER_CONFIGS);
        Map<String, Object> update = new LinkedHashMap<>();
        Set<String> removed = new HashSet<>();
        call.json().forEach((given, value) -> {
            String name = given.equals(LEVEL_IN_PUT) ? Config.LEVEL : given;
            if (isSetting(name) && value == null) {
                removed.add(name);
            } else if (isSetting(name)) {
                update.put(name, checked(name, value));
            }
        });
        if (update.isEmpty() && removed.isEmpty()) {
            throw new Refusal(
                    Reason.INVALID_CONFIG,
                    "Invalid compatibility level: the body has neither \"compatibility\" nor another known setting.");
        }
        List<Change> changes = new Tuning(call.registry()).setConfig(scope, new Config(update), removed);
        Optional.ofNullable(update.remove(Config.LEVEL)).ifPresent(level -> update.put(LEVEL_IN_PUT, level));
        return Route.answer(update, changes);
    }

    private static boolean isSetting(String name) {
        return name.equals(Config.LEVEL) || Config.TYPES.containsKey(name) || Lacking.SETTINGS.containsKey(name);
    }

    /** Returns the value as it is stored. */
    private static Object checked(String name, Object value) {
        Lacking.checkSetting(name, value);
        if (!Config.TYPES.getOrDefault(name, Object.class).isInstance(value)) {
            throw new Refusal(Reason.INVALID_CONFIG, "The setting " + name + " has a value of the wrong type.");
        }
        return name.equals(Config.LEVEL) ? levelOf(value).name() : value;
    }

    private static Level levelOf(Object value) {
        return Level.named(value.toString())
                .orElseThrow(() -> new Refusal(
                        Reason.INVALID_CONFIG,
                        "Invalid compatibility level. Use one of " + List.of(Level.values()) + "."));
    }

    private static Decided<Response> deleteConfig(Call call) {
        Decided<Config> decided = new Tuning(call.registry()).deleteConfig(scope(call, Rights.Operation.ALTER_CONFIGS));
        return Route.answer(decided.result().fields(), decided.changes());
    }

    private static Object mode(Call call) {
        SubjectName scope = scope(call, Rights.Operation.DESCRIBE);
        if (needsOwn(call) && !call.registry().modes().containsKey(scope)) {
            throw new Refusal(Reason.NO_MODE, "Subject '" + scope + "' does not have subject-level mode configured");
        }
        return Map.of("mode", call.registry().modeFor(scope));
    }

    private static Decided<Response> setMode(Call call) {
        SubjectName scope = scope(call, Rights.Operation.ALTER_CONFIGS);
        Mode mode = Mode.named(String.valueOf(call.json().get("mode")))
                .orElseThrow(() ->
                        new Refusal(Reason.INVALID_MODE, "Invalid mode. Use one of " + List.of(Mode.values()) + "."));
        if (mode == Mode.IMPORT) {
            // An import takes ids that all subjects share.
            call.requireCluster();
        }
        return Route.answer(
                Map.of("mode", mode),
                new Tuning(call.registry()).setMode(scope, mode, call.address().flag("force")));
    }

    private static Decided<Response> deleteMode(Call call) {
        SubjectName scope = scope(call, Rights.Operation.ALTER_CONFIGS);
        Tuning tuning = new Tuning(call.registry());
        Decided<Mode> decided = scope.isContext() && call.address().flag("recursive")
                ? tuning.deleteModesIn(scope)
                : tuning.deleteMode(scope);
        return Route.answer(Map.of("mode", decided.result()), decided.changes());
    }
}
