package io.ottla.broker.provision.plan;

import io.ottla.broker.peer.client.Quotas;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.Team;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out one {@link Plan}. */
final class Planner {
    /** How far a plan goes. */
    enum Reach {
        ADD,
        MATCH
    }

    private final Found found;
    private final Reach reach;
    private final Map<String, List<Acl>> aclsByPrincipal;

    private final List<Change> changes = new ArrayList<>();
    private final List<Problem> errors = new ArrayList<>();
    private final List<Problem> harms = new ArrayList<>();
    private final List<Problem> mismatches = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    Planner(Found found, Reach reach) {
        this.found = found;
        this.reach = reach;
        this.aclsByPrincipal = found.acls().stream().collect(Collectors.groupingBy(Acl::principal));
    }

    Plan plan(Declared declared) {
        declared.teams().forEach(this::planTeam);
        declared.topics().forEach(this::planTopic);
        declared.groups().forEach(group -> group.config().ifPresent(config -> planGroup(group, config)));
        for (Declared.User user : declared.users()) {
            user.acls().ifPresent(acls -> planAcls(user, acls));
            user.quotas().ifPresent(quotas -> planQuotas(user, quotas));
            planPassword(user);
        }
        if (changes.stream().anyMatch(Plan.waitsForTeam(changes))) {
            notes.add(
                    "the cluster checks the topics against a team's new limits only after it has stored these limits");
        }
        changes.sort(Comparator.comparing(Change::stage));
        return new Plan(
                List.copyOf(changes),
                List.copyOf(errors),
                List.copyOf(harms),
                List.copyOf(mismatches),
                List.copyOf(notes));
    }

    private void planTeam(Declared.TeamAt wanted) {
        Optional<Team> present =
                Optional.ofNullable(found.teams().byPrefix().get(wanted.team().prefix()));
        if (present.isEmpty() || (reach == Reach.MATCH && !present.get().equals(wanted.team()))) {
            changes.add(new Change.SetTeam(wanted.place(), present, wanted.team()));
        }
    }

    private void planTopic(Declared.Topic topic) {
        topic.config().orElse(Map.of()).keySet().stream()
                .filter(TopicKeyTable.OF_TOOLS::has)
                .forEach(key -> notes.add(key + " of the topic " + topic.name() + " is left to moves and mirrors"));
        Found.Topic present = found.topics().get(topic.name());
        if (present == null) {
            changes.add(new Change.CreateTopic(topic.place(), topic.toCreate()));
            if (reach == Reach.MATCH) {
                BriefRetention.harms(topic.config().orElse(Map.of())).forEach(harm -> addHarm(topic, harm));
            }
        } else if (present.isUnpromotedMirror()) {
            notes.add("the topic " + topic.name() + " is a mirror, and is left alone until its promotion");
        } else if (reach == Reach.MATCH) {
            topic.config().ifPresent(config -> planConfig(topic, present, TopicKeyTable.setByUsers(config)));
            topic.partitions().ifPresent(wanted -> planPartitions(topic, present.partitions(), wanted));
            topic.replicas().ifPresent(wanted -> compareReplicas(topic, present.replicas(), wanted));
        }
    }

    private void planConfig(Declared.Topic topic, Found.Topic present, Map<String, String> wanted) {
        List<Edit<String>> edits = Edit.ofSettings(ConfigDefinitions.topic(), present.config(), wanted);
        if (!edits.isEmpty()) {
            changes.add(new Change.Configure(topic.place(), ConfigResource.topic(topic.name()), edits));
        }
        for (Edit<String> edit : edits) {
            Optional<String> after = edit.after()
                    .or(() -> Optional.ofNullable(present.inherited().get(edit.key())))
                    .or(() -> Optional.ofNullable(found.topicDefaults().get(edit.key())));
            Safeguard.harmInTopic(new Edit<>(edit.key(), present.effective(edit.key()), after))
                    .ifPresent(harm -> addHarm(topic, harm));
        }
    }

    private void planPartitions(Declared.Topic topic, int present, int wanted) {
        if (wanted > present) {
            changes.add(new Change.AddPartitions(topic.place(), topic.name(), present, wanted));
            addHarm(topic, "more partitions move keys to other partitions");
        } else if (wanted < present) {
            errors.add(Problem.lasting(
                    topic.place(),
                    "the topic " + topic.name() + " has " + present + " partitions, and cannot shrink to " + wanted));
        }
    }

    private void addHarm(Declared.Topic topic, String harm) {
        harms.add(Problem.lasting(topic.place(), "in the topic " + topic.name() + ", " + harm));
    }

    private void compareReplicas(Declared.Topic topic, SortedSet<Integer> present, int wanted) {
        if (!present.isEmpty() && present.first() < wanted) {
            addHarm(
                    topic,
                    "a failure loses more than declared, until 'ottla balance --replicas " + wanted
                            + "' adds replicas");
        }
        present.stream()
                .filter(count -> count != wanted)
                .findFirst()
                .ifPresent(count -> mismatches.add(Problem.lasting(
                        topic.place(),
                        "the topic " + topic.name() + " keeps its replication factor of " + count + ", not " + wanted
                                + (count < wanted ? "; 'ottla balance --replicas' raises it" : ""))));
    }

    private void planGroup(Declared.Group group, Map<String, String> wanted) {
        Found.Group present = found.groups().getOrDefault(group.name(), new Found.Group(Map.of(), Map.of()));
        List<Edit<String>> edits = withinReach(Edit.ofSettings(ConfigDefinitions.group(), present.own(), wanted));
        if (!edits.isEmpty()) {
            var resource = new ConfigResource(ConfigResource.Type.GROUP, group.name());
            changes.add(new Change.Configure(group.place(), resource, edits));
        }
        for (Edit<String> edit : edits) {
            Optional<String> after = edit.after()
                    .or(() -> Optional.ofNullable(present.inherited().get(edit.key())));
            Safeguard.harmInGroup(new Edit<>(edit.key(), edit.before(), after))
                    .ifPresent(harm ->
                            harms.add(Problem.lasting(group.place(), "in the group " + group.name() + ", " + harm)));
        }
    }

    private void planAcls(Declared.User user, List<Acl> wanted) {
        List<Acl> present = aclsByPrincipal.getOrDefault(Declared.User.PRINCIPAL_TYPE + user.name(), List.of());
        without(wanted, present).forEach(acl -> changes.add(new Change.AddAcl(user.place(), user.name(), acl)));
        wanted.stream()
                .map(Acl::host)
                .distinct()
                .filter(host -> !Hosts.matchesAnyClient(host))
                .forEach(host -> notes.add("the host " + host + " in an ACL of the user " + user.name()
                        + " is neither *, an IP address nor a valid range"));
        if (reach == Reach.MATCH) {
            without(present, wanted).forEach(acl -> changes.add(new Change.RemoveAcl(user.place(), user.name(), acl)));
        }
    }

    /** Two spellings of an address are the same ACL: the removal of one would take the other along. */
    private static Stream<Acl> without(List<Acl> acls, List<Acl> others) {
        Set<Acl> excluded = others.stream().map(Acl::withCanonicalHost).collect(Collectors.toSet());
        return acls.stream().distinct().filter(acl -> !excluded.contains(acl.withCanonicalHost()));
    }

    private void planQuotas(Declared.User user, Map<String, Double> wanted) {
        Map<String, Double> present = found.quotas().getOrDefault(Quotas.ofUser(user.name()), Map.of());
        List<Edit<Double>> edits = withinReach(Edit.between(present, wanted));
        if (!edits.isEmpty()) {
            changes.add(new Change.SetQuotas(user.place(), user.name(), edits));
        }
    }

    private void planPassword(Declared.User user) {
        Set<ScramMechanism> present = found.scramUsers().getOrDefault(user.name(), Set.of());
        boolean isFirst = !present.contains(Declared.User.MECHANISM);
        // A start adds no mechanism to a finished user, whose password may have been changed since.
        if (user.password().isPresent() && (isFirst || reach == Reach.MATCH)) {
            Set<ScramMechanism> mechanisms = EnumSet.of(Declared.User.MECHANISM);
            if (reach == Reach.MATCH) {
                // The former password would otherwise stay valid for them.
                mechanisms.addAll(present);
            }
            changes.add(new Change.SetPassword(user.place(), user.password().get(), mechanisms, isFirst));
        } else if (user.usesScram() && present.isEmpty()) {
            errors.add(Problem.lasting(
                    user.place(),
                    "the new user " + user.name()
                            + " needs a password; name one in authentication.password.valueFrom.secretKeyRef"));
        }
    }

    private <V> List<Edit<V>> withinReach(List<Edit<V>> edits) {
        return edits.stream()
                .filter(edit -> reach == Reach.MATCH || edit.before().isEmpty())
                .toList();
    }
}
