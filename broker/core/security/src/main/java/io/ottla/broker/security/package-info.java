/** Logins and rights. */
package io.ottla.broker.security;
