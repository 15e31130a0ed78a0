/**
 * The command lines of all commands, parsed by picocli. A command declares each {@link io.ottla.broker.text.option.Option} once, and
 * lists it in a {@link io.ottla.broker.text.option.Usage}, which gives the help and the {@link io.ottla.broker.text.option.Arguments}.
 *
 * <p>Picocli's annotations are not used, since reflection would slow down each start.
 */
package io.ottla.broker.text.option;
