/** Logins with delegation tokens (KIP-48). The user name is the token's id, and the password is the token's HMAC. */
package io.ottla.broker.security.token;
