package io.ottla.wire.codegen.emit;

import io.ottla.wire.codegen.spec.Versions;

/**
 * A Java expression that tests {@code version}. It is {@code true} or {@code false} if the result is known at build
 * time. Immutable.
 */
record Condition(String text) {
    static final Condition ALWAYS = new Condition("true");
    static final Condition NEVER = new Condition("false");

    /** Tests if the version is in {@code wanted}, given that it is in {@code possible}. */
    static Condition in(Versions wanted, Versions possible) {
        Versions common = wanted.intersect(possible);
        if (common.isEmpty()) {
            return NEVER;
        }
        boolean low = common.lowest() > possible.lowest();
        boolean high = common.highest() < possible.highest();
        if (low && high) {
            return common.lowest() == common.highest()
                    ? new Condition("version == " + common.lowest())
                    : new Condition("version >= " + common.lowest() + " && version <= " + common.highest());
        }
        if (low) {
            return new Condition("version >= " + common.lowest());
        }
        return high ? new Condition("version <= " + common.highest()) : ALWAYS;
    }

    boolean isAlways() {
        return equals(ALWAYS);
    }

    boolean isNever() {
        return equals(NEVER);
    }

    String negated() {
        return "!(" + text + ")";
    }

    Condition not() {
        if (isAlways()) {
            return NEVER;
        }
        return isNever() ? ALWAYS : new Condition(negated());
    }

    /** Combines this test with another expression. */
    String and(String other) {
        if (isAlways()) {
            return other;
        }
        return isNever() ? "false" : text + " && " + other;
    }
}
