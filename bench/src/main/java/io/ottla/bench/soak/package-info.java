/**
 * The soak: three nodes, all features at once, and faults from a seed.
 *
 * <pre>
 *   fault ──harms──► cluster ◄──uses── load
 *     └────────────────┼────────────────┘
 *                      ▼
 *                   history ──► check ──► Summary
 * </pre>
 */
package io.ottla.bench.soak;
