package io.ottla.broker.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Edit;
import io.ottla.broker.provision.plan.Found;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.Teams;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** For tests: a cluster's state in plain maps, with few names, so that two random ones overlap. */
final class ModelCluster {
    private static final List<String> TOPICS = List.of("a", "ab", "A_", "007", "null");
    private static final List<String> USERS = List.of("u", "CN=u", "no", "\"x\": #\\ \n\u00e4\uD83D\uDE00");

    final Map<String, Team> teams = new TreeMap<>();
    final Map<String, Integer> partitions = new TreeMap<>();
    final Map<ConfigResource, Map<String, String>> configs = new TreeMap<>();
    final Set<Acl> acls = new LinkedHashSet<>();
    final Map<Entity, Map<String, Double>> quotas = new TreeMap<>();

    ModelCluster(long seed, int partitionsMin) {
        Random random = new Random(seed);
        for (String topic : some(TOPICS, random)) {
            partitions.put(topic, partitionsMin + random.nextInt(2));
            configs.put(ConfigResource.topic(topic), values(random, String::valueOf, "retention.ms", "segment.ms"));
        }
        for (String name : some(USERS, random)) {
            configs.put(new ConfigResource(ConfigResource.Type.GROUP, name), values(random, String::valueOf, "x", "y"));
            quotas.put(
                    Quotas.ofUser(name),
                    values(random, value -> value / 2.0, "request_percentage", "producer_byte_rate"));
            for (String topic : some(List.of("a", "a", "ab", "ab", "A_"), random)) {
                byte pattern = random.nextBoolean() ? Acl.LITERAL : Acl.PREFIXED;
                byte permission = random.nextInt(3) == 0 ? Acl.DENY : Acl.ALLOW;
                Operation operation = random.nextBoolean() ? Operation.WRITE : Operation.ALL;
                acls.add(new Acl(
                        ResourceKind.TOPIC.code(), topic, pattern, "User:" + name, "*", operation.code(), permission));
            }
        }
    }

    private static List<String> some(List<String> all, Random random) {
        return all.stream().filter(any -> random.nextInt(3) > 0).toList();
    }

    private static <V> Map<String, V> values(Random random, Function<Integer, V> valueOf, String... keys) {
        Map<String, V> values = new TreeMap<>();
        some(List.of(keys), random).forEach(key -> values.put(key, valueOf.apply(1 + random.nextInt(2))));
        return values;
    }

    Found found() {
        Map<String, Found.Topic> topics = new TreeMap<>();
        Map<String, Found.Group> groups = new TreeMap<>();
        configs.forEach((resource, own) -> {
            if (resource.type() == ConfigResource.Type.TOPIC) {
                topics.put(
                        resource.name(),
                        new Found.Topic(partitions.get(resource.name()), new TreeSet<>(Set.of(1)), own, Map.of()));
            } else {
                groups.put(resource.name(), new Found.Group(own, Map.of()));
            }
        });
        return new Found(topics, Map.of(), groups, List.copyOf(acls), quotas, Map.of(), Teams.of(teams.values()));
    }

    void make(Change change) {
        switch (change) {
            case Change.SetTeam set -> teams.put(set.name(), set.team());
            case Change.CreateTopic create -> {
                assertThat(partitions.put(create.name(), create.topic().partitions()))
                        .isNull();
                configs.put(
                        ConfigResource.topic(create.name()),
                        new TreeMap<>(create.topic().configs()));
            }
            case Change.Configure configure -> edit(configs, configure.resource(), configure.edits());
            case Change.AddPartitions add -> partitions.put(add.name(), add.after());
            case Change.AddAcl add -> acls.add(add.acl());
            case Change.RemoveAcl remove -> acls.remove(remove.acl());
            case Change.SetQuotas set -> edit(quotas, Quotas.ofUser(set.name()), set.edits());
            case Change.SetPassword set -> throw new AssertionError("an export has no passwords");
        }
    }

    private static <K, V> void edit(Map<K, Map<String, V>> all, K owner, List<Edit<V>> edits) {
        Map<String, V> own = all.computeIfAbsent(owner, any -> new TreeMap<>());
        edits.forEach(
                edit -> own.compute(edit.key(), (key, before) -> edit.after().orElse(null)));
    }

    /** Each principal with a topic that it may write. */
    Set<String> rights() {
        Set<String> rights = covered(Acl.ALLOW);
        rights.removeAll(covered(Acl.DENY));
        return rights;
    }

    private Set<String> covered(byte permission) {
        return acls.stream()
                .filter(acl -> acl.permissionType() == permission)
                .flatMap(acl -> TOPICS.stream()
                        .filter(topic -> acl.patternType() == Acl.PREFIXED
                                ? topic.startsWith(acl.resourceName())
                                : topic.equals(acl.resourceName()))
                        .map(topic -> acl.principal() + " " + topic))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The state as facts, by the part of a resource that they belong to. Empty parts are absent. */
    Map<String, Set<String>> facts() {
        Map<String, Set<String>> facts = new TreeMap<>();
        Function<Object, Set<String>> of = part -> facts.computeIfAbsent(part.toString(), any -> new TreeSet<>());
        partitions.forEach(
                (topic, count) -> of.apply(ConfigResource.topic(topic)).add("partitions=" + count));
        configs.forEach((resource, own) ->
                own.forEach((key, value) -> of.apply(resource).add(key + "=" + value)));
        quotas.forEach(
                (entity, own) -> own.forEach((key, value) -> of.apply(entity).add(key + "=" + value)));
        acls.forEach(acl -> of.apply(acl.principal()).add(acl.toString()));
        return facts;
    }
}
