package io.ottla.controller.balance;

import java.util.List;

/** The settings that a drain gives its broker, in one change. */
public final class DrainKeys {
    public static final String CORDON = "cordoned.log.dirs";

    /** Tells a drain's cordon, which ends with the broker's registration, from an operator's own. */
    public static final String MARK = "ottla.balance.cordoned";

    public static final List<String> ALL = List.of(CORDON, MARK);

    private DrainKeys() {}
}
