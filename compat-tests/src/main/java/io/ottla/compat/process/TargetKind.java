package io.ottla.compat.process;

import io.ottla.compat.Installation;

/** The two brokers that are compared: Ottla, and Apache Kafka as the reference. */
public enum TargetKind {
    OTTLA,
    REFERENCE;

    /** Makes a target of this kind, without starting it. */
    public Target create(TargetSettings settings) {
        return switch (this) {
            case OTTLA -> new OttlaProcess(settings, Installation.ottlaHome());
            case REFERENCE -> new ReferenceProcess(settings);
        };
    }
}
