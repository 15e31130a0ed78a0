package io.ottla.broker.transfer.stock;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.LetterTopics;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Finds the copies that more users could read than their originals, since the ACLs stay behind. A grant that only the
 * target has is its operator's choice, and does not count. Pure.
 *
 * @param there the ACLs of the original's cluster
 * @param here the ACLs of the copy's cluster
 * @param allowsWithoutAcl the {@code allow.everyone.if.no.acl.found} of the copy's cluster
 * @param bringsAcls tells if the ACLs of an original come along for a copy, by their names
 */
public record Exposure(
        List<Acl> there, List<Acl> here, boolean allowsWithoutAcl, BiPredicate<String, String> bringsAcls) {
    private static final String EVERYBODY = "User:*";

    /** Returns a sentence on the readers that the topic {@code copy} would gain; empty if it gains none. */
    public Optional<String> of(String original, String copy) {
        return bringsAcls.test(original, copy)
                ? ofLetters(original, copy)
                : withoutAcls(original, copy).or(() -> ofLetters(original, copy));
    }

    /** The ACLs of a source also guard its {@link LetterTopics}, but only while their name tells that source. */
    private Optional<String> ofLetters(String original, String copy) {
        if (there.isEmpty() || !LetterTopics.includes(original)) {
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
        List<Acl> former = there.stream().filter(acl -> holdsFor(acl, original)).toList();
        if (former.isEmpty()) {
            return Optional.empty();
        }
        List<Acl> present = here.stream().filter(acl -> holdsFor(acl, copy)).toList();
        List<Acl> denials = onReading(former, Acl.DENY);
        if (present.isEmpty()) {
            boolean wasOpen = denials.isEmpty()
                    && onReading(former, Acl.ALLOW).stream().anyMatch(acl -> covers(acl, EVERYBODY, Acl.WILDCARD));
            return allowsWithoutAcl && !wasOpen
                    ? Optional.of(copy + " would be open to all users here, since the ACLs of its original stay behind")
                    : Optional.empty();
        }
        List<Acl> kept = onReading(present, Acl.DENY);
        return denials.stream()
                .filter(any -> !onReading(present, Acl.ALLOW).isEmpty())
                .filter(denial -> kept.stream().noneMatch(acl -> covers(acl, denial.principal(), denial.host())))
                .findFirst()
                .map(denial -> denial.principal() + " may be able to read " + copy
                        + " here, since the ACL that denies this for its original stays behind");
    }

    /** True if an ACL is about this topic. */
    public static boolean holdsFor(Acl acl, String topic) {
        String name = acl.resourceName();
        return acl.resourceType() == ResourceKind.TOPIC.code()
                && (acl.patternType() == Acl.PREFIXED
                        ? topic.startsWith(name)
                        : name.equals(topic) || name.equals(Acl.WILDCARD));
    }

    private static List<Acl> onReading(List<Acl> acls, byte permission) {
        return acls.stream()
                .filter(acl -> acl.permissionType() == permission
                        && (acl.operation() == Operation.READ.code() || acl.operation() == Operation.ALL.code()))
                .toList();
    }

    private static boolean covers(Acl acl, String principal, String host) {
        return (acl.principal().equals(principal) || acl.principal().equals(EVERYBODY))
                && (acl.host().equals(host) || acl.host().equals(Acl.WILDCARD));
    }
}
