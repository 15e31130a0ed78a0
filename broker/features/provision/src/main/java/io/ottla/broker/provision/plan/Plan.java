package io.ottla.broker.provision.plan;

import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.Teams;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The way from a cluster's state to the declared one.
 *
 * @param changes in the order in which they must be made
 * @param errors the declarations that no change can fulfil
 * @param harms the effects of the changes that need the user's consent
 * @param mismatches the differences that only another tool can remove
 * @param notes the parts that are left as they are on purpose
 */
public record Plan(
        List<Change> changes, List<Problem> errors, List<Problem> harms, List<Problem> mismatches, List<String> notes) {
    /** Makes the inside of each declared resource match. */
    public static Plan toMatch(Declared declared, Found found) {
        return new Planner(found, Planner.Reach.MATCH).plan(declared);
    }

    /** Only adds what is missing. It leaves existing topics as they are, and so has no harms. */
    public static Plan toAdd(Declared declared, Found found) {
        return new Planner(found, Planner.Reach.ADD).plan(declared);
    }

    /** Matches the changes of topics whose limits may be different once the teams among these changes are stored. */
    public static Predicate<Change> waitsForTeam(List<Change> changes) {
        Teams changed = Teams.of(changes.stream()
                .flatMap(change -> change instanceof Change.SetTeam set ? Stream.of(set.team()) : Stream.empty())
                .toList());
        Set<Change.Stage> ofTopics =
                EnumSet.of(Change.Stage.CREATE_TOPIC, Change.Stage.CONFIGURE_TOPIC, Change.Stage.ADD_PARTITIONS);
        return change -> ofTopics.contains(change.stage())
                && changed.teamOf(change.name()).isPresent();
    }

    public Plan withNotes(List<String> more) {
        return new Plan(
                changes,
                errors,
                harms,
                mismatches,
                Stream.concat(notes.stream(), more.stream()).toList());
    }

    public Plan withErrors(List<Problem> more) {
        return new Plan(changes, Stream.concat(errors.stream(), more.stream()).toList(), harms, mismatches, notes);
    }

    /** Leaves out the passwords that their users have already. Setting one again would end its user's connections. */
    public Plan withoutPasswords(Predicate<Password> isStored) {
        List<Change> left = changes.stream()
                .flatMap(change -> change instanceof Change.SetPassword set && !set.isFirst()
                        ? unstoredOf(set, isStored).stream()
                        : Stream.of(change))
                .toList();
        return new Plan(left, errors, harms, mismatches, notes);
    }

    private static Optional<Change> unstoredOf(Change.SetPassword set, Predicate<Password> isStored) {
        if (!isStored.test(set.password())) {
            return Optional.of(set);
        }
        Set<ScramMechanism> others = EnumSet.copyOf(set.mechanisms());
        others.remove(set.password().mechanism());
        others.removeIf(other ->
                isStored.test(new Password(set.name(), other, set.password().text())));
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(new Change.SetPassword(set.place(), set.password(), others, false));
    }

    /** The topics, ACLs, keys and passwords that a plan of {@link #toAdd} finds missing. */
    public Declared unfinishedOf(Declared all) {
        return new Remainder(this).of(all);
    }

    /** The changes that are known to be needed. An existing password cannot be compared. */
    public List<Change> differences() {
        return changes.stream()
                .filter(change -> !(change instanceof Change.SetPassword set) || set.isFirst())
                .toList();
    }
}
