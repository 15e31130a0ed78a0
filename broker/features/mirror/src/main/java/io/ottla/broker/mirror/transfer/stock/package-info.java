/**
 * Finds what applications need besides their records, and would not get. A promotion, a backup and both restores take
 * stock before they change anything.
 *
 * <pre>
 *   the source:  HiddenNames, NeededTopics, PatternParts ─┐
 *                                                         ├─► gaps ─► GapLines: told, accepted or refused
 *   the target:  TargetStock, with MissingRights ─────────┘
 * </pre>
 */
package io.ottla.broker.mirror.transfer.stock;
