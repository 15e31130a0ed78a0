package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Means;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** All faults, with the harm that each does and the means that it needs. */
public enum FaultKind {
    KILL(new Kill(), Harm.RESTARTS),
    KILL_SEVERAL(new KillSeveral(), Harm.RESTARTS),
    RESTART(new Restart(), Harm.RESTARTS),
    PAUSE(new Pause(), Harm.DISTURBS),
    CUT_OFF(new CutOff(), Harm.DISTURBS, Means.NAMESPACES),
    CUT_LINK(new CutLink(), Harm.DISTURBS, Means.NAMESPACES),
    BLOCKED_PORT(new BlockedPort(), Harm.DISTURBS, Means.NAMESPACES),
    FULL_DISK(new FullDisk(), Harm.DISTURBS, Means.MOUNTS),
    HUNG_DISK(new HungDisk(), Harm.DISTURBS, Means.MOUNTS),
    SLOW_DISK(new SlowDisk(), Harm.DISTURBS, Means.COMPILER),
    EMPTIED_DISK(new EmptiedDisk(), Harm.DESTROYS),
    FLIPPED_BIT(new FlippedBit(), Harm.DESTROYS),
    LOST_SEGMENT(new LostSegment(), Harm.DESTROYS),
    LONG_ABSENCE(new LongAbsence(), Harm.RESTARTS),
    WRONG_CLOCK(new WrongClock(), Harm.DISTURBS, Means.FAKETIME),
    CLONE(new Clone(), Harm.DISTURBS),
    WRONG_MOUNT(new WrongMount(), Harm.RESTARTS);

    /** The faults that may strike a second node while another fault lasts. */
    static final Set<FaultKind> SECOND = Collections.unmodifiableSet(EnumSet.of(KILL, PAUSE, CUT_OFF, CUT_LINK));

    /**
     * The faults that get no second one. A broker with a wrong clock stamps records wrongly while others are down, and the
     * other two would outlast the clients' patience or hit a node twice.
     */
    static final Set<FaultKind> ALONE =
            Collections.unmodifiableSet(EnumSet.of(WRONG_CLOCK, LONG_ABSENCE, KILL_SEVERAL));

    private final Fault fault;
    private final Harm harm;
    private final List<Means> needs;

    FaultKind(Fault fault, Harm harm, Means... needs) {
        this.fault = fault;
        this.harm = harm;
        this.needs = List.of(needs);
    }

    Fault fault() {
        return fault;
    }

    public Harm harm() {
        return harm;
    }

    public List<Means> needs() {
        return needs;
    }
}
