package io.ottla.broker.provision.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Narrows declarations to the parts that a plan has yet to add. */
final class Remainder {
    private final Map<List<String>, List<Change>> changes;
    private final Set<String> wrongPlaces;

    Remainder(Plan plan) {
        this.changes = plan.changes().stream().collect(Collectors.groupingBy(Change::owner));
        this.wrongPlaces = plan.errors().stream().map(Problem::place).collect(Collectors.toSet());
    }

    Declared of(Declared all) {
        return new Declared(
                all.topics().stream()
                        .filter(topic -> changes(Change.CreateTopic.class, topic.place(), topic.name())
                                .findAny()
                                .isPresent())
                        .toList(),
                all.users().stream().map(this::ofUser).toList(),
                all.groups().stream().flatMap(this::ofGroup).toList(),
                all.teams().stream()
                        .filter(each -> changes(
                                        Change.SetTeam.class,
                                        each.place(),
                                        each.team().prefix())
                                .findAny()
                                .isPresent())
                        .toList());
    }

    private Declared.User ofUser(Declared.User user) {
        var password = changes(Change.SetPassword.class, user.place(), user.name())
                .map(Change.SetPassword::password)
                .findAny();
        var acls = changes(Change.AddAcl.class, user.place(), user.name())
                .map(Change.AddAcl::acl)
                .toList();
        var quotas = changes(Change.SetQuotas.class, user.place(), user.name())
                .map(change -> valuesOf(change.edits()))
                .findAny();
        return new Declared.User(
                user.place(),
                user.name(),
                user.usesScram() && (password.isPresent() || wrongPlaces.contains(user.place())),
                password,
                acls.isEmpty() ? Optional.empty() : Optional.of(acls),
                quotas);
    }

    private Stream<Declared.Group> ofGroup(Declared.Group group) {
        return changes(Change.Configure.class, group.place(), group.name())
                .map(change -> new Declared.Group(group.place(), group.name(), Optional.of(valuesOf(change.edits()))));
    }

    private <C extends Change> Stream<C> changes(Class<C> type, String place, String name) {
        return changes.getOrDefault(List.of(place, name), List.of()).stream()
                .filter(type::isInstance)
                .map(type::cast);
    }

    private static <V> Map<String, V> valuesOf(List<Edit<V>> edits) {
        Map<String, V> values = new TreeMap<>();
        edits.forEach(edit -> values.put(edit.key(), edit.after().orElseThrow()));
        return values;
    }
}
