package io.ottla.broker.api.sign;

import java.util.function.Predicate;

/**
 * The rights of a user who asks for signs. To see something is to have the right to describe it.
 *
 * @param readsTopic whether the user may read the records of a topic, and so their keys
 */
public record Viewer(
        boolean seesCluster, Predicate<String> seesTopic, Predicate<String> readsTopic, Predicate<String> seesGroup) {}
