package io.ottla.controller.decide;

import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.controller.team.TeamLedger;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Controller command: changes single configuration values (KIP-339). The changes of one resource succeed or fail
 * together. All successful changes become visible at once.
 *
 * @param changes by resource and key
 * @param validateOnly checks the request and writes nothing
 */
public record IncrementalAlterConfigs(Map<ConfigResource, Map<String, Change>> changes, boolean validateOnly)
        implements Command<Map<ConfigResource, Optional<ApiError>>> {

    /** An operation on one value. */
    public sealed interface Change {}

    public record Set(String value) implements Change {}

    /** Removes the value, so that the default applies again. */
    public record Delete() implements Change {}

    /** Adds those of the comma-separated {@code values} that the list lacks. */
    public record Append(String values) implements Change {}

    /** Removes the comma-separated {@code values} from the list. */
    public record Subtract(String values) implements Change {}

    /** The reply maps each resource to its error, empty for success, in the order of the changes. */
    @Override
    public Decision<Map<ConfigResource, Optional<ApiError>>> decide(DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        Map<ConfigResource, Optional<ApiError>> outcomes = new LinkedHashMap<>();
        TeamLedger teams = new TeamLedger(input);
        ProtectedRetention protection = new ProtectedRetention(input);
        changes.forEach((resource, keys) -> {
            ConfigChange change = change(resource, keys, input)
                    .checkedBy(protection, resource)
                    .admittedBy(teams, resource);
            protection.note(resource, change);
            records.addAll(change.records());
            outcomes.put(resource, change.error());
        });
        return Decision.ifRoomForWholeTopics(records, outcomes, validateOnly, input);
    }

    private static ConfigChange change(ConfigResource resource, Map<String, Change> keys, DecisionInput input) {
        SortedMap<String, Optional<String>> values = new TreeMap<>();
        for (Map.Entry<String, Change> entry : keys.entrySet()) {
            String key = entry.getKey();
            switch (entry.getValue()) {
                case Set set -> values.put(key, Optional.of(set.value()));
                case Delete delete -> values.put(key, Optional.empty());
                case Append append -> {
                    if (!isList(resource, key, input)) {
                        return notAList("APPEND", key);
                    }
                    List<String> list = listBefore(resource, key, input);
                    for (String value : split(append.values())) {
                        if (!list.contains(value)) {
                            list.add(value);
                        }
                    }
                    values.put(key, Optional.of(String.join(",", list)));
                }
                case Subtract subtract -> {
                    if (!isList(resource, key, input)) {
                        return notAList("SUBTRACT", key);
                    }
                    List<String> list = listBefore(resource, key, input);
                    split(subtract.values()).forEach(list::remove);
                    values.put(key, Optional.of(String.join(",", list)));
                }
            }
        }
        if (asksForMinimumOfOne(resource, values) && AutoMinInSync.isKnownToAll(input.image())) {
            values.putIfAbsent(AutoMinInSync.KEY, Optional.of("false"));
        }
        return ConfigChange.of(resource, values, input).checkedBy(input.policy(), resource, keys.keySet());
    }

    /** The cluster's {@code min.insync.replicas} is 1 by default, so the value alone would not show that it is meant. */
    private static boolean asksForMinimumOfOne(ConfigResource resource, Map<String, Optional<String>> values) {
        return resource.type() == ConfigResource.Type.BROKER
                && resource.name().isEmpty()
                && values.getOrDefault(AutoMinInSync.KAFKAS_KEY, Optional.empty())
                        .filter(value -> value.strip().equals("1"))
                        .isPresent();
    }

    private static boolean isList(ConfigResource resource, String key, DecisionInput input) {
        return input.rules().configs().isList(resource.type(), key);
    }

    private static ConfigChange notAList(String operation, String key) {
        return new ConfigChange(
                List.of(),
                Optional.of(new ApiError(
                        ErrorCode.INVALID_CONFIG,
                        "Can't " + operation + " to key " + key + " because its type is not LIST.")));
    }

    /** The present value of the list, or its default. */
    private static List<String> listBefore(ConfigResource resource, String key, DecisionInput input) {
        String value = input.image().configs().of(resource).get(key);
        if (value == null) {
            value = input.rules().configs().defaultValue(resource.type(), key).orElse("");
        }
        List<String> list = new ArrayList<>(split(value));
        list.removeIf(String::isEmpty);
        return list;
    }

    private static List<String> split(String values) {
        return List.of(values.split(",", 0));
    }
}
