package io.ottla.broker.part;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.data.repair.ReplicaStatus;
import java.util.List;
import java.util.Optional;

/** The faults that only this broker knows. Any thread may ask once the broker serves, and none waits for a disk. */
public interface Faults {
    boolean isDiskHanging();

    /** The reason why the broker refuses requests at present. */
    Optional<String> outage();

    /** The replicas that are damaged, slow or being repaired. */
    List<ReplicaStatus> troubledReplicas();

    /** The records that followers have truncated, and have kept aside. */
    List<KeptOffsets> keptOffsets();

    /** The faults of all parts, as {@code ottla status} gets them. */
    List<Sign> signs();
}
