package io.ottla.broker.console.action;

import io.ottla.controller.access.Acl;
import java.util.Map;
import java.util.Set;

/**
 * The things that this broker's settings declare. Its next start adds each that is missing, and so undoes a deletion.
 *
 * @param users those with a password
 * @param quotas their keys, by user
 * @param groupSettings their keys, by group
 */
public record Declarations(
        Set<String> topics,
        Set<String> users,
        Set<Acl> acls,
        Map<String, Set<String>> quotas,
        Map<String, Set<String>> groupSettings) {
    public static final Declarations NONE = new Declarations(Set.of(), Set.of(), Set.of(), Map.of(), Map.of());
}
