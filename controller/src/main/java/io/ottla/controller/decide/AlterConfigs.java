package io.ottla.controller.decide;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.TeamLedger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Controller command: replaces the whole configuration of each given resource. Keys that the request leaves out get
 * their defaults again, except a few of Ottla that {@linkplain #outlasts stay}. Clients from before KIP-339 use
 * this command. Newer clients send {@link IncrementalAlterConfigs}. The changes of one resource succeed or fail
 * together. All successful changes become visible at once.
 *
 * @param configs the new values by resource and key; an empty value stands for the key's default
 * @param validateOnly checks the request and writes nothing
 */
public record AlterConfigs(Map<ConfigResource, Map<String, Optional<String>>> configs, boolean validateOnly)
        implements Command<Map<ConfigResource, Optional<ApiError>>> {

    /** The reply maps each resource to its error, empty for success, in the order of the request. */
    @Override
    public Decision<Map<ConfigResource, Optional<ApiError>>> decide(DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        Map<ConfigResource, Optional<ApiError>> outcomes = new LinkedHashMap<>();
        TeamLedger teams = new TeamLedger(input);
        ProtectedRetention protection = new ProtectedRetention(input);
        configs.forEach((resource, values) -> {
            SortedMap<String, Optional<String>> changes = new TreeMap<>(values);
            for (String key : input.image().configs().of(resource).keySet()) {
                if (!outlasts(resource, key)) {
                    changes.putIfAbsent(key, Optional.empty());
                }
            }
            ConfigChange change = ConfigChange.of(resource, changes, input)
                    .checkedBy(input.policy(), resource, values.keySet())
                    .checkedBy(protection, resource)
                    .admittedBy(teams, resource);
            protection.note(resource, change);
            records.addAll(change.records());
            outcomes.put(resource, change.error());
        });
        return Decision.ifRoom(records, outcomes, validateOnly, input);
    }

    /** Tools that replace all settings know nothing of these keys, and would drop them by accident. */
    private static boolean outlasts(ConfigResource resource, String key) {
        return ConfigChange.isOfMirror(resource, key)
                || key.startsWith(Team.KEY)
                || key.equals(SchemasTopic.DELETED_EPOCH)
                || key.equals(OttlaConfigKeys.DELETION_PROTECTION);
    }
}
