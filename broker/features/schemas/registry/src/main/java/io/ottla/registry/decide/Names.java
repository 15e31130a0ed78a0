package io.ottla.registry.decide;

import io.ottla.registry.format.Limits;
import io.ottla.registry.image.SubjectName;
import java.util.Set;

/** Checks the names of new subjects and contexts. Those in the topic are taken as they are. */
final class Names {
    /** Confluent's registry gives these a meaning of their own. */
    private static final Set<String> RESERVED = Set.of("__GLOBAL", "__EMPTY", "*");

    private Names() {}

    static void checkSubject(SubjectName subject) {
        if (subject.isContext()) {
            throw invalid("it is empty, or names only a context");
        }
        checkScope(subject);
    }

    /** Allows a context too. */
    static void checkScope(SubjectName scope) {
        String text = scope.toString();
        if (text.length() > Limits.SUBJECT_LENGTH_MAX) {
            throw invalid("it has more than " + Limits.SUBJECT_LENGTH_MAX + " characters");
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw invalid("it has a control character");
        }
        if (RESERVED.contains(scope.name()) || text.startsWith(":*:")) {
            throw invalid("'" + text + "' is reserved");
        }
    }

    private static Refusal invalid(String cause) {
        return new Refusal(Reason.INVALID_SUBJECT, "Invalid subject: " + cause + ".");
    }
}
