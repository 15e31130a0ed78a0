package io.ottla.broker.coordinator.orphan;

import java.util.List;

/**
 * The answers of one broker.
 *
 * @param coordinators the partitions of {@code __transaction_state} whose coordinators have answered
 * @param verdicts one for each question, in their order
 */
public record Answers(List<Integer> coordinators, List<Verdict> verdicts) {}
