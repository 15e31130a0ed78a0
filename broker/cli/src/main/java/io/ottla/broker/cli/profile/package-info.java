/** Writes the file of profiles, for {@code ottla profile} and {@code ottla init}. */
package io.ottla.broker.cli.profile;
