/**
 * The demo: ordinary Kafka clients send cricket matches ball by ball through a broker.
 *
 * <pre>
 *  feed ──► match-events (key: match) ──► scoreboard: two processes, one of which is killed and replaced
 *                                    ──► statistics
 *                                    ──► notifications ──► match-events-retry ──► … ──► match-events-dead-letters
 *                                    ──► replay from offset 0
 * </pre>
 *
 * <p>{@code cricket} is the game, {@code plot} the state of the demo and its checks, {@code client} the Kafka clients,
 * and {@code screen} the output. {@link io.ottla.demo.Demo} runs the whole demo. The demo uses no code of Ottla, so
 * it runs on any broker. {@code queue} has the parts of a second demo, for share groups, and {@code
 * surge} those of a third, for Kafka Streams.
 */
package io.ottla.demo;
