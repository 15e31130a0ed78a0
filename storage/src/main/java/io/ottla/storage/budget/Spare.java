package io.ottla.storage.budget;

/**
 * The state that an owner keeps only while memory allows, such as the offsets of abandoned groups. It takes no room from
 * other state: the budget leaves it out of its decisions, and the owners drop it when the budget runs short.
 *
 * @param oldestUseMs the time of the last use of its oldest part
 */
public record Spare(long bytes, long oldestUseMs) {
    public static final Spare NONE = new Spare(0, Long.MAX_VALUE);
}
