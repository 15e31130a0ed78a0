/**
 * Measures Ottla and Apache Kafka in turns, with the same load on the same machine. The result of a round is Ottla's
 * value divided by Kafka's. Another installation of Ottla can take turns as well, and then has ratios of its own.
 *
 * <pre>
 *   CaseTable ─ all cases ───────────────────┐
 *   Family    ─ cases that share a broker ───┼─> Comparison ──> Results ──> MarkdownTable, RatioChart, RawValues
 *   Step      ─ the way to measure a case ───┘    rounds × Contestants
 * </pre>
 *
 * <p>Each family has new brokers with empty folders. In a turn, one of them runs all cases of a stage. The turns
 * alternate, so the two values of a ratio are measured within a few minutes. In a family that needs the machine for
 * itself, each broker has all its rounds before the next one starts.
 */
package io.ottla.bench.compare;
