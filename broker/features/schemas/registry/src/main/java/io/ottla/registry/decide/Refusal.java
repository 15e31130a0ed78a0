package io.ottla.registry.decide;

import io.ottla.registry.format.Limits;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;

/** Ends a request with an error. Clients' tests match the beginnings of some messages, so those are Confluent's. */
public final class Refusal extends RuntimeException {
    private final Reason reason;

    public Refusal(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    public static Refusal noSubject(SubjectName subject) {
        return new Refusal(Reason.NO_SUBJECT, "Subject '" + subject + "' not found.");
    }

    public static Refusal noVersion(int number) {
        return new Refusal(Reason.NO_VERSION, "Version " + number + " not found.");
    }

    public static Refusal invalidSchema(String cause) {
        return new Refusal(Reason.INVALID_SCHEMA, "Invalid schema: " + cause);
    }

    static void ifReadOnly(Registry registry, SubjectName subject) {
        if (registry.modeFor(subject).isReadOnly()) {
            throw new Refusal(
                    Reason.NOT_PERMITTED,
                    (subject.equals(SubjectName.GLOBAL) ? "The registry" : "Subject " + subject)
                            + " is in read-only mode");
        }
    }

    static void ifTooLong(String what, String settings) {
        if (settings.length() > Limits.SETTINGS_LENGTH_MAX) {
            throw new Refusal(
                    Reason.TOO_LARGE, what + " have more than " + Limits.SETTINGS_LENGTH_MAX + " characters.");
        }
    }
}
