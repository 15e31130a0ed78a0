/**
 * Balances and drains brokers through the admin protocol. All state is in the cluster, so a command can go on after a
 * kill, even from another machine.
 *
 * <pre>
 *   Balancer: Snapshot ──► Goal ──► moves ──► PlanReport, TrafficNotes
 *                ▲                    └─────► Mover, with Progress ──► control.balance
 *             Traffic ◄── SteadyRates ◄── TrafficMeter
 * </pre>
 */
package io.ottla.broker.cli.balance;
