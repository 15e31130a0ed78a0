package io.ottla.broker.provision.plan;

import io.ottla.controller.image.ScramMechanism;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The mechanisms for which a declared user needs its password. The files name only SCRAM-SHA-512. A second password stays
 * valid when an operator changes or deletes that one, so a user gets it only if the first may be of no use.
 */
public record NeededMechanisms(Set<ScramMechanism> all) {
    public static final NeededMechanisms DECLARED = new NeededMechanisms(Set.of(Declared.User.MECHANISM));

    private static final String KEY = "sasl.enabled.mechanisms";

    /** Includes SCRAM-SHA-256 if a listener offers it alone, or if none offers SCRAM so far. */
    public static NeededMechanisms of(Map<String, String> brokerSettings) {
        List<String> offers = offersIn(brokerSettings);
        boolean suffices = !offers.isEmpty()
                && offers.stream().allMatch(offer -> offer.contains(Declared.User.MECHANISM.saslName()));
        return suffices ? DECLARED : new NeededMechanisms(EnumSet.allOf(ScramMechanism.class));
    }

    /** True if a listener of the broker offers SCRAM. */
    public static boolean isOffered(Map<String, String> brokerSettings) {
        return !offersIn(brokerSettings).isEmpty();
    }

    private static List<String> offersIn(Map<String, String> brokerSettings) {
        return brokerSettings.entrySet().stream()
                .filter(each -> each.getKey().equals(KEY)
                        || (each.getKey().startsWith("listener.name.")
                                && each.getKey().endsWith("." + KEY)))
                .map(Map.Entry::getValue)
                .filter(offer -> offer.contains("SCRAM-"))
                .toList();
    }

    /** Returns a plan that also sets its passwords for the needed mechanisms that their users lack. */
    public Plan addTo(Plan plan, Found found) {
        List<Change> changes = plan.changes().stream()
                .map(change -> change instanceof Change.SetPassword set ? widened(set, found) : change)
                .toList();
        return new Plan(changes, plan.errors(), plan.harms(), plan.mismatches(), plan.notes());
    }

    private Change widened(Change.SetPassword change, Found found) {
        Set<ScramMechanism> mechanisms = EnumSet.copyOf(all);
        mechanisms.removeAll(found.scramUsers().getOrDefault(change.name(), Set.of()));
        mechanisms.addAll(change.mechanisms());
        return new Change.SetPassword(change.place(), change.password(), mechanisms, change.isFirst());
    }
}
