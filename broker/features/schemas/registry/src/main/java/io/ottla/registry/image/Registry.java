package io.ottla.registry.image;

import io.ottla.broker.text.json.CompactJson;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/**
 * All schemas and settings at one offset of the topic. Immutable, so any thread may read it.
 *
 * @param highestIds the highest id that each context has ever had
 * @param idFloor new ids lie above it in each context, since schemas that the topic lacks may have lower ones
 * @param settingsBytes an estimate of the heap of {@code configs} and {@code modes}
 */
public record Registry(
        Catalog catalog,
        PMap<SubjectName, Config> configs,
        PMap<SubjectName, Mode> modes,
        PMap<String, Integer> highestIds,
        int idFloor,
        long settingsBytes) {

    public static final Registry EMPTY =
            new Registry(Catalog.EMPTY, TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0, 0);

    private static final int SETTING_BYTES = 600;

    /** The settings that hold for a subject: its own over those of its context over the global ones. */
    public Config configFor(SubjectName subject) {
        Config config = new Config(Map.of(Config.LEVEL, Level.BACKWARD.name()));
        for (SubjectName scope : subject.scopes().reversed()) {
            config = config.overriddenBy(configs.getOrDefault(scope, Config.EMPTY));
        }
        return config;
    }

    public Mode modeFor(SubjectName subject) {
        List<Mode> set = subject.scopes().stream()
                .map(modes::get)
                .filter(Objects::nonNull)
                .toList();
        if (set.contains(Mode.READONLY_OVERRIDE)) {
            return Mode.READONLY_OVERRIDE;
        }
        return set.isEmpty() ? Mode.READWRITE : set.getFirst();
    }

    /** The subject that a name stands for. An alias of an alias is not followed. */
    public SubjectName unalias(SubjectName name) {
        Optional<String> alias = configs.getOrDefault(name, Config.EMPTY).alias();
        return alias.map(target -> SubjectName.parse(target, name.context())).orElse(name);
    }

    public int highestId(String context) {
        return highestIds.getOrDefault(context, 0);
    }

    /** The id after which the context's next new schema gets its own. */
    public int lastUsedId(String context) {
        return Math.max(highestId(context), idFloor);
    }

    public Registry withIdFloor(int floor) {
        return new Registry(catalog, configs, modes, highestIds, floor, settingsBytes);
    }

    /** An estimate of its heap. */
    public long bytes() {
        return catalog.bytes() + settingsBytes + (long) SETTING_BYTES * highestIds.size();
    }

    /** @param offset that of the change's record. It grows from one change to the next */
    public Registry apply(Change change, long offset) {
        return switch (change) {
            case Change.PutVersion put ->
                with(catalog.with(put.version(), offset))
                        .reserve(Map.of(put.version().context(), put.version().id()));
            case Change.RemoveVersion remove -> with(catalog.without(remove.key()));
            case Change.DeleteSubject delete -> with(catalog.withDeleted(delete.subject(), delete.highestNumber()));
            case Change.SetConfig set ->
                new Registry(
                        catalog,
                        set(configs, set.subject(), set.config()),
                        modes,
                        highestIds,
                        idFloor,
                        bytesAfter(set.subject(), configs.get(set.subject()), set.config()));
            case Change.SetMode set ->
                new Registry(
                        catalog,
                        configs,
                        set(modes, set.subject(), set.mode()),
                        highestIds,
                        idFloor,
                        bytesAfter(set.subject(), modes.get(set.subject()), set.mode()));
            case Change.ReserveIds reserve -> reserve(reserve.highestIds());
        };
    }

    private Registry with(Catalog changed) {
        return new Registry(changed, configs, modes, highestIds, idFloor, settingsBytes);
    }

    private Registry reserve(Map<String, Integer> ids) {
        PMap<String, Integer> highest = highestIds;
        for (Map.Entry<String, Integer> id : ids.entrySet()) {
            highest = highest.plus(id.getKey(), Math.max(id.getValue(), highestId(id.getKey())));
        }
        return new Registry(catalog, configs, modes, highest, idFloor, settingsBytes);
    }

    private static <T> PMap<SubjectName, T> set(PMap<SubjectName, T> all, SubjectName subject, Optional<T> value) {
        return value.isPresent() ? all.plus(subject, value.get()) : all.minus(subject);
    }

    private long bytesAfter(SubjectName subject, Object before, Optional<?> after) {
        return settingsBytes - bytesOf(subject, before) + bytesOf(subject, after.orElse(null));
    }

    private static long bytesOf(SubjectName subject, Object setting) {
        long length = setting instanceof Config config
                ? CompactJson.of(config.fields()).length()
                : 0;
        return setting == null ? 0 : SETTING_BYTES + 2L * subject.toString().length() + length;
    }
}
