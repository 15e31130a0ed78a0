package io.ottla.compat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** For tests: the brokers that take over a data folder from each other. */
public enum FolderOwner {
    OTTLA(TargetKind.OTTLA, ReferenceJvm.QUICK),
    REFERENCE(TargetKind.REFERENCE, ReferenceJvm.QUICK),

    /**
     * The Kafka release before {@link #REFERENCE}. Users change from this release to Ottla, and back. This release
     * cannot read a folder that Ottla has formatted. So it is the first owner in {@link #handovers}, and formats the
     * folder.
     */
    FORMER_REFERENCE(TargetKind.REFERENCE, ReferenceJvm.FORMER);

    private final TargetKind kind;
    private final ReferenceJvm jvm;

    FolderOwner(TargetKind kind, ReferenceJvm jvm) {
        this.kind = kind;
        this.jvm = jvm;
    }

    /** Makes a broker with these settings, without starting it. */
    public Target create(TargetSettings settings) {
        return kind.create(settings.with(jvm));
    }

    /**
     * The parameters of tests: the successive owners of a folder, and whether each is killed (true) or stopped. A run on
     * one kind of broker has one handover: to Kafka and back.
     */
    public static Stream<Arguments> handovers() {
        Arguments toKafkaAndBack = Arguments.of(List.of(OTTLA, REFERENCE, OTTLA), false);
        if (OwnTarget.kinds().count() == 1) {
            return Stream.of(toKafkaAndBack);
        }
        return Stream.of(
                toKafkaAndBack,
                Arguments.of(List.of(FORMER_REFERENCE, OTTLA, FORMER_REFERENCE), false),
                Arguments.of(List.of(REFERENCE, OTTLA, REFERENCE), true));
    }
}
