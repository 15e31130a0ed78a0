package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.mirror.transfer.stock.TopicReaders.Client;
import io.ottla.broker.mirror.transfer.stock.TopicReaders.Rules;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.LetterTopics;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Finds the copies that more users could read than their originals, since the ACLs stay behind. A grant that only the
 * target has is its operator's choice, and does not count. For one thread.
 */
public final class Exposure {
    private final boolean hasAclsThere;
    private final TopicReaders there;
    private final TopicReaders here;
    private final boolean allowsWithoutAcl;
    private final BiPredicate<String, String> bringsAcls;

    /** Many topics share their prefixes, so the denials of these patterns are compared only once. */
    private final Map<Comparison, List<Client>> lostDenials = new HashMap<>();

    /** One pattern of an original, and the shared patterns with denials that its copy has. */
    private record Comparison(Rules former, List<Rules> present) {
        List<Client> lostDenials() {
            return former.denied.stream()
                    .filter(client -> present.stream().noneMatch(rules -> client.isAmong(rules.denied)))
                    .toList();
        }
    }

    /**
     * @param there the ACLs of the original's cluster
     * @param here the ACLs of the copy's cluster
     * @param allowsWithoutAcl the {@code allow.everyone.if.no.acl.found} of the copy's cluster
     * @param bringsAcls tells if the ACLs of an original come along for a copy, by their names
     */
    public Exposure(List<Acl> there, List<Acl> here, boolean allowsWithoutAcl, BiPredicate<String, String> bringsAcls) {
        this.hasAclsThere = !there.isEmpty();
        this.there = new TopicReaders(there);
        this.here = new TopicReaders(here);
        this.allowsWithoutAcl = allowsWithoutAcl;
        this.bringsAcls = bringsAcls;
    }

    /** Returns a sentence on the readers that the topic {@code copy} would gain; empty if it gains none. */
    public Optional<String> of(String original, String copy) {
        return bringsAcls.test(original, copy)
                ? ofLetters(original, copy)
                : withoutAcls(original, copy).or(() -> ofLetters(original, copy));
    }

    /** The ACLs of a source also guard its {@link LetterTopics}, but only while their name tells that source. */
    private Optional<String> ofLetters(String original, String copy) {
        if (!hasAclsThere || !LetterTopics.includes(original)) {
            return Optional.empty();
        }
        if (!LetterTopics.includes(copy)) {
            return Optional.of(copy + " may show the dead letters in " + original
                    + " to users who may not read their source, since only a name dlq.of.SOURCE has that guard");
        }
        return sourceOf(original)
                .flatMap(source -> sourceOf(copy).flatMap(ofCopy -> of(source, ofCopy)))
                .map(sentence -> copy + " has the readers of its source, and " + sentence);
    }

    /** Empty for a name with a hash. */
    private static Optional<String> sourceOf(String letters) {
        return LetterTopics.sourceOf(letters, Collections.emptyNavigableSet());
    }

    private Optional<String> withoutAcls(String original, String copy) {
        List<Rules> former = there.all(original);
        if (former.isEmpty()) {
            return Optional.empty();
        }
        List<Rules> present = here.all(copy);
        if (present.isEmpty()) {
            boolean wasOpen = former.stream().allMatch(rules -> rules.denied.isEmpty())
                    && former.stream().anyMatch(rules -> rules.allowed.contains(Client.ANY));
            return allowsWithoutAcl && !wasOpen
                    ? Optional.of(copy + " would be open to all users here, since the ACLs of its original stay behind")
                    : Optional.empty();
        }
        if (present.stream().allMatch(rules -> rules.allowed.isEmpty())) {
            return Optional.empty();
        }
        return firstLostDenial(former, copy)
                .map(client -> client.principal() + " may be able to read " + copy
                        + " here, since the ACL that denies this for its original stays behind");
    }

    private Optional<Client> firstLostDenial(List<Rules> former, String copy) {
        List<Rules> shared = here.shared(copy).stream()
                .filter(rules -> !rules.denied.isEmpty())
                .toList();
        Set<Client> deniedByName = here.own(copy).map(rules -> rules.denied).orElse(Set.of());
        return former.stream()
                .map(rules -> lostDenials.computeIfAbsent(new Comparison(rules, shared), Comparison::lostDenials))
                .flatMap(List::stream)
                .filter(client -> !client.isAmong(deniedByName))
                .findFirst();
    }
}
