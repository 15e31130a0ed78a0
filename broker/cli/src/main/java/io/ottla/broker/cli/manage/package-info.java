/**
 * The changes of the short forms, such as {@code ottla topics create} and {@code ottla acls grant}. They use the plans
 * and steps of {@code provision}, and only the admin protocol, so they also serve Kafka.
 *
 * <p>Each change looks for harm first, is then made, and succeeds only when the brokers show it.
 */
package io.ottla.broker.cli.manage;
