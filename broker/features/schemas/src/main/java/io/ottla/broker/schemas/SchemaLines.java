package io.ottla.broker.schemas;

import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Turns the registry's changes into lines of the audit log. Pure. */
record SchemaLines(Actor actor, Registry before) {
    Stream<AuditLine> of(Change change) {
        return switch (change) {
            case Change.PutVersion put ->
                Stream.of(ofVersion(put.version().isLive() ? "schema-registered" : "schema-deleted", put.version()));
            case Change.RemoveVersion removal ->
                before.catalog().version(removal.key()).map(version -> ofVersion("schema-purged", version)).stream();
            case Change.DeleteSubject deletion -> Stream.of(begin("subject-deleted", deletion.subject()));
            case Change.SetConfig set -> ofConfig(set);
            case Change.SetMode set ->
                Stream.of(ofSetting(
                        set.subject(),
                        "mode",
                        before.modes().get(set.subject()),
                        set.mode().orElse(null)));
            case Change.ReserveIds bookkeeping -> Stream.empty();
        };
    }

    private AuditLine ofVersion(String kind, Version version) {
        return begin(kind, version.subject()).with("version", version.number()).with("id", version.id());
    }

    private Stream<AuditLine> ofConfig(Change.SetConfig set) {
        Map<String, Object> from =
                before.configs().getOrDefault(set.subject(), Config.EMPTY).fields();
        Map<String, Object> to = set.config().orElse(Config.EMPTY).fields();
        return Stream.concat(from.keySet().stream(), to.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(from.get(key), to.get(key)))
                .map(key -> ofSetting(set.subject(), key, from.get(key), to.get(key)));
    }

    private AuditLine ofSetting(SubjectName subject, String key, Object from, Object to) {
        return begin("subject-setting-changed", subject)
                .with("key", key)
                .with("from", shown(from))
                .with("to", shown(to));
    }

    /** Metadata and the parameters of rules may hold secrets. */
    private static String shown(Object value) {
        return value instanceof Map ? "[hidden]" : Objects.toString(value, null);
    }

    private AuditLine begin(String kind, SubjectName subject) {
        return actor.did(kind).with("subject", subject.toString());
    }
}
