package io.ottla.broker.console.access;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.AddressSamples;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.image.LetterTopics;
import io.ottla.controller.image.TopicsImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells who may read or write one topic, by the rules of the built-in authorizer. Immutable. */
final class TopicUsers {
    private static final String EVERYONE = Permissions.USER_PREFIX + Acl.WILDCARD;

    /** The addresses from which a user has a right. */
    private enum Reach {
        ALL,
        SOME,
        NONE
    }

    private record Row(String principal, Reach read, Reach write) {
        boolean hasRight() {
            return read != Reach.NONE || write != Reach.NONE;
        }
    }

    private final AccessPolicy policy;
    private final String topic;
    /** For a topic of dead letters, its source, and that one's source. Lacks the source of a name with a hash. */
    private final List<String> sources = new ArrayList<>();

    private final AclBook book;
    private final Map<String, Set<String>> hostsByPrincipal = new TreeMap<>();
    private final AddressSamples samples;

    TopicUsers(AccessPolicy policy, Collection<Acl> all, String topic) {
        this.policy = policy;
        this.topic = topic;
        Optional<String> source = sourceOf(topic);
        while (source.isPresent()) {
            sources.add(source.get());
            source = sourceOf(source.get());
        }
        List<Acl> covering = all.stream()
                .filter(acl -> acl.resourceType() == ResourceKind.TOPIC.code())
                .filter(acl -> Scope.covers(acl, topic) || sources.stream().anyMatch(name -> Scope.covers(acl, name)))
                .toList();
        this.book = AclBook.of(covering);
        hostsByPrincipal.put(EVERYONE, new TreeSet<>(List.of(Acl.WILDCARD)));
        policy.superUsers().forEach(principal -> hostsByPrincipal.putIfAbsent(principal, new TreeSet<>()));
        covering.forEach(acl -> hostsByPrincipal
                .computeIfAbsent(acl.principal(), unused -> new TreeSet<>())
                .add(acl.host()));
        this.samples = new AddressSamples(hostsByPrincipal.get(EVERYONE), this::sharedRulingsAt);
    }

    /** {@code User:*} stands for all users without a row. If those have a right, users who lack it have a row too. */
    List<JsonObject> rows() {
        boolean isOpen = rowOf(EVERYONE).hasRight();
        return hostsByPrincipal.keySet().stream()
                .map(this::rowOf)
                .filter(row -> isOpen || row.hasRight())
                .map(row -> new JsonObject()
                        .put("principal", row.principal())
                        .put("read", row.read().name())
                        .put("write", row.write().name())
                        .put("superUser", policy.superUsers().contains(row.principal())))
                .toList();
    }

    private Row rowOf(String principal) {
        List<String> hosts = samples.with(hostsByPrincipal.get(principal)).toList();
        return new Row(
                principal, reachOf(principal, hosts, Operation.READ), reachOf(principal, hosts, Operation.WRITE));
    }

    private static Optional<String> sourceOf(String name) {
        return LetterTopics.includes(name) ? LetterTopics.sourceOf(name, TopicsImage.EMPTY) : Optional.empty();
    }

    private List<Ruling> sharedRulingsAt(String address) {
        return Stream.of(Operation.READ, Operation.WRITE)
                .flatMap(operation -> rulings(AccessPolicy.ACLS_ALONE, Asker.at(EVERYONE, address), operation))
                .toList();
    }

    /** The operation needs each of these rulings. */
    private Stream<Ruling> rulings(AccessPolicy rules, Asker asker, Operation operation) {
        Operation onSource = operation == Operation.READ ? Operation.READ : Operation.DESCRIBE;
        return Stream.concat(
                Stream.of(rules.ruling(book, asker, operation, ResourceKind.TOPIC, topic)),
                sources.stream().map(source -> rules.ruling(book, asker, onSource, ResourceKind.TOPIC, source)));
    }

    private Reach reachOf(String principal, List<String> hosts, Operation operation) {
        Set<Boolean> answers = hosts.stream()
                .map(host ->
                        rulings(policy, Asker.at(principal, host), operation).allMatch(Ruling::isAllowed))
                .collect(Collectors.toSet());
        if (!answers.contains(true)) {
            return Reach.NONE;
        }
        return answers.contains(false) ? Reach.SOME : Reach.ALL;
    }
}
