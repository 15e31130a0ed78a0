package io.ottla.broker.provision.plan;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The way from a cluster's state to the declared one.
 *
 * @param changes in the order in which they must be made
 * @param errors the declarations that no change can fulfil
 * @param harms the effects of the changes that need the user's consent
 * @param notes the differences that are left as they are
 */
public record Plan(List<Change> changes, List<Problem> errors, List<Problem> harms, List<String> notes) {
    /** Makes the inside of each declared resource match. */
    public static Plan toMatch(Declared declared, Found found) {
        return new Planner(found, Planner.Reach.MATCH).plan(declared);
    }

    /** Only adds what is missing. It leaves existing topics as they are, and so has no harms. */
    public static Plan toAdd(Declared declared, Found found) {
        return new Planner(found, Planner.Reach.ADD).plan(declared);
    }

    /** The resources for which this plan has a change or an error. Several may share a place. */
    public Declared unfinishedOf(Declared all) {
        Set<List<String>> changed = changes.stream()
                .map(change -> List.of(change.place(), change.name()))
                .collect(Collectors.toSet());
        Set<String> wrong = errors.stream().map(Problem::place).collect(Collectors.toSet());
        BiPredicate<String, String> isOpen =
                (place, name) -> wrong.contains(place) || changed.contains(List.of(place, name));
        return new Declared(
                all.topics().stream()
                        .filter(topic -> isOpen.test(topic.place(), topic.name()))
                        .toList(),
                all.users().stream()
                        .filter(user -> isOpen.test(user.place(), user.name()))
                        .toList(),
                all.groups().stream()
                        .filter(group -> isOpen.test(group.place(), group.name()))
                        .toList());
    }

    /** The changes that are known to be needed. An existing password cannot be compared. */
    public List<Change> differences() {
        return changes.stream()
                .filter(change -> !(change instanceof Change.SetPassword set) || set.isFirst())
                .toList();
    }
}
