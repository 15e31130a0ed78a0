package io.ottla.compat.generated;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The steps that both clusters get.
 *
 * @param isPlaced true if the steps choose the brokers of each partition, so that leaders and replicas can be compared
 */
record Sequence(List<Step> steps, boolean isPlaced) {
    Sequence with(List<Step> others) {
        return new Sequence(List.copyOf(others), isPlaced);
    }

    @Override
    public String toString() {
        return steps.stream().map(step -> "    " + step + ",").collect(Collectors.joining("\n"));
    }
}
