package io.ottla.broker.status;

import io.ottla.controller.team.Teams;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whose problem a finding is. A finding about the topics of several owners has none, since it is no team's alone.
 *
 * @param topicsOfGroups the topics that each group reads; empty if there are no teams
 */
public record Owners(Teams teams, Map<String, Set<String>> topicsOfGroups) {
    public static final Owners NONE = new Owners(Teams.NONE, Map.of());

    public Optional<String> of(Finding finding) {
        String group = finding.subject().group();
        if (group == null) {
            return only(finding.topics().stream().map(teams::ownerOf));
        }
        return finding.topics().isEmpty() ? ofGroup(group) : ofGroup(group, finding.topics());
    }

    /** Returns the owner of the group's prefix, or else the one owner of all its topics. */
    public Optional<String> ofGroup(String group) {
        return ofGroup(group, topicsOfGroups.getOrDefault(group, Set.of()));
    }

    private Optional<String> ofGroup(String group, Collection<String> topics) {
        return teams.ownerOfGroup(group).or(() -> only(topics.stream().map(teams::ownerOf)));
    }

    private static Optional<String> only(Stream<Optional<String>> owners) {
        List<Optional<String>> different = owners.distinct().limit(2).toList();
        return different.size() == 1 ? different.getFirst() : Optional.empty();
    }
}
