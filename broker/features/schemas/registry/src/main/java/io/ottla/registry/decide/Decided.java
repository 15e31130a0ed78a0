package io.ottla.registry.decide;

import io.ottla.registry.image.Change;
import java.util.List;

/** @param result holds once the changes are committed, or at once if there are none */
public record Decided<T>(T result, List<Change> changes) {}
